/** The library has no types. These are what tests use. */
declare module 'node-zookeeper-client' {
  type Callback<Result> = (error: Error | null, result: Result) => void;

  namespace library {
    interface Transaction {
      create(path: string): Transaction;
      check(path: string, version: number): Transaction;
      commit(callback: Callback<unknown>): void;
    }
    interface Client {
      transaction(): Transaction;
      connect(): void;
      close(): void;
      once(event: 'connected' | 'expired', listener: () => void): void;
      on(event: 'state', listener: (state: { readonly name: string }) => void): void;
      on(event: 'disconnected' | 'expired', listener: () => void): Client;
      addAuthInfo(scheme: string, auth: Buffer): void;
      create(path: string, mode: number, callback: Callback<string>): void;
      getChildren(path: string, callback: Callback<string[]>): void;
      getData(
        path: string,
        watcher: (event: { readonly name: string }) => void,
        callback: Callback<Buffer | undefined>,
      ): void;
      setData(path: string, data: Buffer, callback: Callback<unknown>): void;
      exists(path: string, callback: Callback<unknown>): void;
    }
  }
  const library: {
    createClient(connectString: string, options?: { readonly sessionTimeout: number }): library.Client;
    readonly ACL: new (permissions: number, id: object) => object;
    readonly Id: new (scheme: string, id: string) => object;
    readonly CreateMode: {
      readonly PERSISTENT: number;
      readonly EPHEMERAL: number;
      readonly EPHEMERAL_SEQUENTIAL: number;
    };
  };
  export = library;
}
