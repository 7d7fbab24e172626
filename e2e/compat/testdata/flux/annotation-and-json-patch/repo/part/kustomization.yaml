kind: Component
commonAnnotations: {part: x}
