/* The link to the third-party licences. On a web server they are a file beside the page; the single file has them as a part. */

/** @param {HTMLAnchorElement | null} link */
async function linkLicences(link) {
  const name = link?.getAttribute('href');
  if (link && name && document.getElementById('part:' + name)) {
    const text = await globalThis.partText(name);
    link.href = URL.createObjectURL(new Blob([text], { type: 'text/plain;charset=utf-8' }));
  }
}

linkLicences(document.querySelector('a#licences'));
