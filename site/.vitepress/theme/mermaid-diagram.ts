import type { Mermaid } from "mermaid";
import mermaidUrl from "mermaid/dist/mermaid.min.js?url";
import { useData } from "vitepress";
import { defineComponent, h, onMounted, ref, watch } from "vue";

declare const mermaid: Mermaid;

let loaded: Promise<unknown> | undefined;
let drawings = 0;

/** Draws a diagram in the reader's colour scheme. Until then, it shows the URL-encoded `source` as text. */
export const MermaidDiagram = defineComponent({
  props: { source: { type: String, required: true } },
  setup(props) {
    const { isDark } = useData();
    const svg = ref<string>();
    const text = () => decodeURIComponent(props.source);

    async function draw(): Promise<void> {
      loaded ??= loadMermaid();
      await loaded;
      mermaid.initialize({
        startOnLoad: false,
        suppressErrorRendering: true,
        theme: isDark.value ? "dark" : "neutral",
      });
      svg.value = (await mermaid.render(`diagram-${drawings++}`, text())).svg;
    }

    onMounted(draw);
    watch([isDark, text], draw);
    return () =>
      svg.value === undefined
        ? h("pre", { class: "diagram" }, text())
        : h("div", { class: "diagram", innerHTML: keepLegible(svg.value) });
  },
});

/** Mermaid shrinks a diagram to fit. Below 70% of its size, the text is too small, so the diagram scrolls instead. */
function keepLegible(svg: string): string {
  return svg.replace(/max-width: ?([\d.]+)px/, "min-width: calc($1px * 0.7); $&");
}

/** Loads Mermaid's own bundle, because bundling its thousands of modules again would slow down every build. */
function loadMermaid(): Promise<unknown> {
  return new Promise((onload, onerror) => {
    document.head.append(Object.assign(document.createElement("script"), { src: mermaidUrl, onload, onerror }));
  });
}
