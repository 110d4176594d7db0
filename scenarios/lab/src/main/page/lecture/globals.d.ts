// Defined by the old scripts.
declare function button(text: string, onclick: () => unknown, properties?: object): HTMLButtonElement;
declare function show(view: string, options?: { focus?: boolean }): void;
declare function followView(fragment: string | (() => Promise<string>)): void;
declare function saveFile(name: string, blob: Blob): void;
declare function fileName(title: string): string;
declare function packed(letter: string, content: object): Promise<string>;
declare function sharedAddress(): string;
declare function linkNote(onTheWeb: string): string;
declare function openPlayer(situation: object): Promise<void>;
declare function epochColour(epoch: string): number;
declare function valueColour(text: string): string;
declare function laneGroup(kind: string): number;
declare function canRunLab(): boolean;
declare const LONGEST_LINK: number;

// Set by main.js, for page.js.
declare var Lessons: typeof import('./main.js').Lessons;
// Set by command-box.js, for the player.
declare var takeCommands: typeof import('./command-box.js').takeCommands;

// What dev.drydock.player.lecture.LectureDesk answers.
interface Answer { text: string, right: boolean, why: string }
interface Part { frame: number, say: string[], picture: string, question?: { text: string, answers: Answer[] }, then?: string }
interface GoalState {
  task: string, hints: string[], forbidden: string[], praise: string, from: number, stages: string[], reachedAt: number[],
  missing: string, commands: number,
}
interface PlayState { lastFrame: number, script: string, goal: GoalState | null }
interface ChapterText { title: string, script: string, unanswered: string, hasGoal: boolean }
interface Opened extends PlayState {
  chapters: ChapterText[], story: { title: string, about: string, parts: Part[] }, steps: number[],
  warnings: { text: string, line: number }[],
}
interface AnyPicture { kind: string, frame: number, step: number, text?: string[], now?: number }
interface LogEntry { index: number, label: string, epoch: string, text: string, progress: string }
interface NodePicture {
  name: string, up: boolean, started: boolean, halted: boolean, role: string, writing: boolean, entries: LogEntry[],
  timers: { name: string, since: number, due: number }[], facts: { name: string, value: string }[],
}
interface Flight { id: number, from: number, to: number, text: string, sent: number, arrives: number, idle: boolean }
interface ClientCall {
  client: number, node: number, text: string, read: boolean, asked: number, answered: number, served: boolean, answer: string,
  request: number, heard: { from: number, kind: string }[],
}
interface NodeStep { node: string, kind: string, from: string | null, title: string, why: string[], does: string[] }
interface PlayChoice { text: string, command: string, node: string, others: string[], lost: boolean }
interface GroupPicture extends AnyPicture {
  protocol: string, nanos: number, loss: string, event: string, steps: NodeStep[], nodes: NodePicture[], messages: Flight[], cuts: number[][],
  calls: ClientCall[], earlierCalls: number,
  broken: { law: string, isCause: boolean, heading: string, text: string, step: number }[], choices: PlayChoice[],
  mistake: { name: string, description: string, rule: string } | null,
}

/** A ready-made lesson. */
interface ReadyLesson { name: string, title: string, about: string, text: string }

/** A script with what it needs, and the moment to show; a link holds it. */
interface LectureSource {
  script: string, name?: string, scenario?: string, files?: object, chapter?: number,
  /** The place among the stops of the chapter; otherwise `step`, and `within` among the stops at that step. */
  stop?: number, step?: number, within?: number,
  /** The script of the reader's own version. */
  fork?: string,
  running?: boolean,
}

interface ShowOptions {
  animate: boolean, large: string, speed: number, isOwnTurn?: boolean,
  /** The text beside the picture. */
  told?: string,
}

/** Draws the pictures of one kind. */
interface Hall {
  root: HTMLElement,
  show(picture: any, options: ShowOptions): Promise<void>,
  stop(): void,
  /** Plays or pauses, if it keeps its own time. */
  toggle?(): void,
}

interface LabEngine { call(name: string, ...args: unknown[]): Promise<any> }
