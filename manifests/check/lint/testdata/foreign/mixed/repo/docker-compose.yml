services: {web: {image: "example.org/web:1"}}
