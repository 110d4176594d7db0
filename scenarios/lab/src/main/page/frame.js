/* Helps a report that is shown in the page: it prints itself, opens trials in the player, and applies cures.
   results.js puts a copy of this script in front of each report; in the page itself, it does nothing. */
const frameScript = document.currentScript;

if (location.protocol === 'blob:') {
  if (parent !== window) {
    window.openInLab = situation => parent.postMessage({ openInPlayer: situation }, '*');
    // The page lacks the options and files of a run that drydock view serves.
    if (!frameScript.hasAttribute('data-served')) {
      window.applyInLab = set => parent.postMessage({ applyCure: set }, '*');
    }
  }
  addEventListener('message', ({ data }) => {
    if (data === 'print') {
      print();
    }
  });
  addEventListener('keydown', event => {
    if (event.key === 'p' && (event.ctrlKey || event.metaKey)) {
      event.preventDefault();
      print();
    }
  });
}
