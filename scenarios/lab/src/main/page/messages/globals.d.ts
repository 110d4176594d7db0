// Defined by views.js and advice.js.
declare function button(text: string, onclick: () => unknown, properties?: object): HTMLButtonElement;

// Defined by the scripts in player/.
declare const LANE_AXIS: number;
declare function laneTime(nanos: number, digits: number): string;
declare function laneMoment(nanos: number, span: number, own: boolean): string;
declare function laneDuration(nanos: number): string;
declare function laneTicks(
  from: number, until: number, width: number, duration: number, own: boolean): { ticks: { time: number, text: string }[] };

declare class LaneView {
  from: number;
  until: number;
  duration: number;
  width: number;
  height: number;
  left: number;
  right: number;
  readonly span: number;
  readonly perPixel: number;
  resize(width: number, height: number): void;
  x(time: number): number;
  time(x: number): number;
  set(from: number, until: number): void;
  zoomed(factor: number, time: number): [number, number];
}

declare class LaneInput {
  constructor(canvas: HTMLCanvasElement, diagram: object);
  destroy(): void;
}

declare class QueueStretch {
  constructor(diagram: object);
  stretch: [number, number] | null;
}

declare class QueueColours {
  constructor(container: HTMLElement);
  card: string;
  ink: string;
  quiet: string;
  line: string;
  busy: string;
  waiting: string;
  fault: string;
  out: string;
  slow: string;
  failed: string;
  chosen: string;
  latency: string;
}

// Set by view.js, for player/map.js.
declare var MessageView: typeof import('./view.js').MessageView;
