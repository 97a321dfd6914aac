// Draws a `mermaid` block in the browser, as GitHub does. Only a page that has one loads the library.
import libraryUrl from "@mermaid-js/tiny/dist/mermaid.tiny.js?url";
import { useData } from "vitepress";
import { h, onMounted, ref, watch } from "vue";

/** In a chart, the bars take the first colour and a reference line the second. Both suit light and dark pages. */
const themeVariables = { xyChart: { backgroundColor: "transparent", plotColorPalette: "#4a82e0, #e08a2e" } };

let library;
let drawings = 0;

const loadLibrary = () =>
  new Promise((resolve, reject) => {
    const onload = () => resolve(window.mermaid);
    document.head.append(Object.assign(document.createElement("script"), { src: libraryUrl, onload, onerror: reject }));
  });

export const MermaidDiagram = {
  props: ["encoded"],
  setup({ encoded }) {
    const source = decodeURIComponent(encoded);
    const { isDark } = useData();
    const svg = ref();
    const draw = async () => {
      library ??= loadLibrary();
      const mermaid = await library;
      mermaid.initialize({ startOnLoad: false, theme: isDark.value ? "dark" : "neutral", themeVariables });
      // Mermaid measures its labels in this element. On a phone it would measure them scaled down, and cut them off.
      const wide = document.body.appendChild(document.createElement("div"));
      wide.style = "position: fixed; visibility: hidden; width: 1000px";
      svg.value = (await mermaid.render(`diagram-${drawings++}`, source, wide).finally(() => wide.remove())).svg;
    };
    onMounted(draw);
    watch(isDark, draw);
    return () => (svg.value === undefined ? h("pre", source) : h("figure", { innerHTML: svg.value }));
  },
};
