/* Starts the lab at once, so that it loads beside the rest of the page. */
const startedEngine = new Engine();
if (canRunLab()) {
  startedEngine.ready().catch(() => {});
}
