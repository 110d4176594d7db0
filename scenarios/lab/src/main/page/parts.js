/* The large parts of the page. In the single file, each is an element <script type="text/plain" id="part:NAME"> with gzip or LZMA
   as text, five letters for four bytes; on a web server, each is a file beside the page. The worker has this script too. */
function part(name) {
  const element = document.getElementById('part:' + name);
  return element ? { text: element.textContent } : { url: new URL(name, location.href).href };
}

function bytesOf(base64) {
  if (Uint8Array.fromBase64) {
    return Uint8Array.fromBase64(base64);
  }
  const letters = atob(base64);
  const bytes = new Uint8Array(letters.length);
  for (let i = 0; i < bytes.length; i++) {
    bytes[i] = letters.charCodeAt(i);
  }
  return bytes;
}

/** Reads base 85: the digits begin at "!", and "v" stands for "<". */
function unpackedText(text) {
  const rest = text.length % 5;
  const bytes = new Uint8Array((text.length - rest) / 5 * 4 + Math.max(0, rest - 1));
  const words = new DataView(bytes.buffer);
  const digit = place => {
    const code = place < text.length ? text.charCodeAt(place) : 117;
    return code === 118 ? 27 : code - 33;
  };
  for (let from = 0, to = 0; from < text.length; from += 5, to += 4) {
    let group = 0;
    for (let i = 0; i < 5; i++) {
      group = group * 85 + digit(from + i);
    }
    if (to + 4 <= bytes.length) {
      words.setUint32(to, group);
    } else {
      for (let i = 0; to + i < bytes.length; i++) {
        bytes[to + i] = group / 2 ** (24 - 8 * i);
      }
    }
  }
  return bytes;
}

/** Only the worker can unpack LZMA. */
async function partBytes({ text, url }) {
  if (url) {
    const response = await fetch(url);
    if (!response.ok) {
      throw new Error(`${url} cannot be read (${response.status}).`);
    }
    return new Uint8Array(await response.arrayBuffer());
  }
  const packed = unpackedText(text);
  const isGzip = packed[0] === 0x1f;
  return isGzip
    ? new Uint8Array(await new Response(new Blob([packed]).stream().pipeThrough(new DecompressionStream('gzip'))).arrayBuffer())
    : unpack(packed);
}

async function partText(name) {
  return new TextDecoder().decode(await partBytes(part(name)));
}
