// Command rows keeps rows of text: in PostgreSQL if DATABASE_URL is set, and otherwise in /data/rows.
// POST adds its body as a row, and answers when the row is durable. GET returns all rows. "rows facts"
// prints their number and checksum. "rows own" makes /data private, as databases do.
package main

import (
	"crypto/sha256"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log"
	"net/http"
	"os"
	"strings"
	"sync"

	_ "github.com/lib/pq"
)

type table interface {
	add(row string) error
	// all returns one line for each row.
	all() (string, error)
}

type file string

func (f file) add(row string) error {
	out, err := os.OpenFile(string(f), os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o644)
	if err != nil {
		return err
	}
	_, err = out.WriteString(row + "\n")
	return errors.Join(err, out.Sync(), out.Close())
}

func (f file) all() (string, error) {
	text, err := os.ReadFile(string(f))
	if errors.Is(err, fs.ErrNotExist) {
		return "", nil
	}
	return string(text), err
}

type database struct{ *sql.DB }

func (d database) add(row string) error {
	if _, err := d.Exec("create table if not exists orders (id bigserial primary key, line text not null)"); err != nil {
		return err
	}
	_, err := d.Exec("insert into orders (line) values ($1)", row+"\n")
	return err
}

// all writes nothing, so that it also works on a replica.
func (d database) all() (text string, err error) {
	var exists bool
	if err := d.QueryRow("select to_regclass('orders') is not null").Scan(&exists); err != nil || !exists {
		return "", err
	}
	err = d.QueryRow("select coalesce(string_agg(line, '' order by id), '') from orders").Scan(&text)
	return text, err
}

func main() {
	var rows table = file("/data/rows")
	if address := os.Getenv("DATABASE_URL"); address != "" {
		db, err := sql.Open("postgres", address)
		if err != nil {
			log.Fatal(err)
		}
		rows = database{db}
	}
	if len(os.Args) > 1 && os.Args[1] == "own" {
		const user = 65532 // that of the image
		if err := errors.Join(os.Chown("/data", user, user), os.Chmod("/data", 0o700)); err != nil {
			log.Fatal(err)
		}
		return
	}
	if len(os.Args) > 1 && os.Args[1] == "facts" {
		text, err := rows.all()
		if err != nil {
			log.Fatal(err)
		}
		fmt.Printf(`{"rows":%d,"checksum":"%x"}`+"\n", strings.Count(text, "\n"), sha256.Sum256([]byte(text)))
		return
	}
	var one sync.Mutex
	log.Fatal(http.ListenAndServe(":8080", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		one.Lock()
		defer one.Unlock()
		text, err := answer(rows, r)
		if err != nil {
			log.Print(err)
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		fmt.Fprint(w, text)
	})))
}

func answer(rows table, r *http.Request) (string, error) {
	if r.Method != http.MethodPost {
		return rows.all()
	}
	row, err := io.ReadAll(r.Body)
	if err != nil {
		return "", err
	}
	return "", rows.add(string(row))
}
