// The types of the dashboard's JavaScript. check-web generates the module lockstep-api from openapi.json.
import type { components, paths } from 'lockstep-api';

type Schemas = components['schemas'];

/** The URLs of a path: /v1/orders/{order} becomes `/v1/orders/${string}`. */
type Urls<P> = P extends `${infer Start}{${string}}${infer End}` ? `${Start}${string}${Urls<End>}` : P;

type Operation<M extends Method, U> = {
  [P in keyof paths]: U extends Urls<P> | `${Urls<P> & string}?${string}` ? NonNullable<paths[P][Lowercase<M>]> : never;
}[keyof paths];

type JsonOf<T> = T extends { content: { 'application/json': infer Body } } ? Body : undefined;

type Successes<O> = O extends { responses: infer R } ? R[Exclude<keyof R, 'default'>] : never;

type Update = Extract<Schemas['StreamMessage'], { data: unknown }>;

declare global {
  /** A schema of openapi.json. */
  type Api<Name extends keyof Schemas> = Schemas[Name];

  type Method = 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';

  type RequestOf<M extends Method, U> = Operation<M, U> extends { requestBody: infer Body } ? JsonOf<Body> : undefined;

  type ResponseOf<M extends Method, U> = JsonOf<Successes<Operation<M, U>>>;

  /** The latest message of each state channel. */
  type States = { [U in Update as string extends U['channel'] ? `book/${number}` : U['channel']]?: U };

  /** What the dashboard shows of a problem. It creates one itself when the edge does not respond. */
  type Problem = Omit<Api<'Problem'>, 'type' | 'instance'>;

  type FormEvent = SubmitEvent & { target: HTMLFormElement };

  type FieldEvent = Event & { target: HTMLInputElement };
}
