/** The parts of Node that read no clock and no randomness, by the reason. The notation is explained in `names.ts`. */
export const HARMLESS: Readonly<Record<string, string>> = {
  'ECMAScript defines the result by the arguments alone; `toLocaleString` of an array calls that of its elements': `
    Object Function Array Boolean Symbol Promise RegExp JSON Reflect Proxy Iterator Map Set WeakMap WeakSet eval
    Infinity NaN undefined parseFloat parseInt isFinite isNaN escape unescape
    decodeURI decodeURIComponent encodeURI encodeURIComponent DisposableStack AsyncDisposableStack
    Error AggregateError EvalError RangeError ReferenceError SyntaxError TypeError URIError SuppressedError
    ArrayBuffer SharedArrayBuffer DataView Uint8Array Int8Array Uint16Array Int16Array Uint32Array Int32Array
    BigUint64Array BigInt64Array Uint8ClampedArray Float16Array Float32Array Float64Array;
    Math: abs acos acosh asin asinh atan atanh atan2 ceil cbrt expm1 clz32 cos cosh exp floor f16round fround hypot
      imul log log1p log2 log10 max min pow round sign sin sinh sqrt tan tanh trunc;
    Atomics: load store add sub and or xor exchange compareExchange isLockFree notify pause;
    Date: UTC;
    Date.prototype: getTime setTime valueOf toJSON toISOString toUTCString toGMTString toTemporalInstant
      getUTCDate getUTCDay getUTCFullYear getUTCHours getUTCMilliseconds getUTCMinutes getUTCMonth getUTCSeconds
      setUTCDate setUTCFullYear setUTCHours setUTCMilliseconds setUTCMinutes setUTCMonth setUTCSeconds;
    Intl: getCanonicalLocales supportedValuesOf Locale;
    Intl.DateTimeFormat: supportedLocalesOf;
    Intl.DateTimeFormat.prototype: resolvedOptions formatRange formatRangeToParts;
    WebAssembly: validate Module Instance Table Memory Global Tag JSTag Exception CompileError LinkError RuntimeError
      Suspending promising SuspendError`,

  'It only converts or checks its arguments': `
    Buffer Blob TextEncoder TextDecoder URLSearchParams URLPattern Headers DOMException
    QuotaExceededError structuredClone atob btoa node:constants;
    URL: canParse parse revokeObjectURL;
    node:assert: ASSERT;
    node:assert/strict: ASSERT;
    node:buffer: Buffer Blob transcode isUtf8 isAscii isLatin1 kMaxLength kStringMaxLength btoa atob constants
      resolveObjectURL;
    node:path: resolve normalize isAbsolute join relative toNamespacedPath dirname basename extname format parse
      matchesGlob sep delimiter win32 posix _makeLong;
    node:punycode: version ucs2 decode encode toASCII toUnicode;
    node:querystring: unescapeBuffer unescape escape stringify encode parse decode;
    node:string_decoder: StringDecoder;
    node:url: Url parse resolve resolveObject format URL URLPattern URLSearchParams domainToASCII domainToUnicode
      pathToFileURL fileURLToPath fileURLToPathBuffer urlToHttpOptions;
    node:util: _errnoException _exceptionWithHostPort _extend callbackify convertProcessSignalToExitCode deprecate
      format styleText formatWithOptions getCallSites getSystemErrorMap getSystemErrorName getSystemErrorMessage
      inherits inspect isArray isDeepStrictEqual isPartialDeepStrictEqual markPromiseAsHandled promisify
      stripVTControlCharacters toUSVString types parseEnv parseArgs TextDecoder TextEncoder MIMEType MIMEParams diff;
    node:v8: Serializer Deserializer DefaultSerializer DefaultDeserializer deserialize serialize
      isStringOneByteRepresentation;
    node:zlib: crc32 crc32c deflateSync gzipSync deflateRawSync unzipSync inflateSync gunzipSync inflateRawSync
      brotliCompressSync brotliDecompressSync zstdCompressSync zstdDecompressSync constants codes
      createZipArchive createZipArchiveSync getMaxZipContentSize setMaxZipContentSize`.replaceAll(
    'ASSERT',
    `AssertionError Assert ok fail equal notEqual deepEqual notDeepEqual deepStrictEqual notDeepStrictEqual strictEqual
      notStrictEqual partialDeepStrictEqual match doesNotMatch throws rejects doesNotThrow doesNotReject ifError strict`,
  ),

  'The caller gives all keys, salts and nonces, and the work is done in the calling thread': `
    Crypto CryptoKey SubtleCrypto;
    crypto.subtle: importKey exportKey getPublicKey;
    node:crypto: argon2Sync checkPrimeSync hkdfSync pbkdf2Sync scryptSync hash timingSafeEqual parsePKCS12
      createCipheriv createDecipheriv createHash createHmac createMac createVerify
      createPrivateKey createPublicKey createSecretKey privateDecrypt privateEncrypt publicDecrypt
      Certificate Cipheriv Decipheriv Hash Hmac Verify X509Certificate`,

  'It passes data or events between callbacks, at once or in ticks and microtasks, which all run within the turn': `
    EventTarget TransformStream TransformStreamDefaultController WritableStream WritableStreamDefaultController
    WritableStreamDefaultWriter ReadableStream ReadableStreamDefaultReader ReadableStreamBYOBReader
    ReadableStreamBYOBRequest ReadableByteStreamController ReadableStreamDefaultController ByteLengthQueuingStrategy
    CountQueuingStrategy TextEncoderStream TextDecoderStream;
    AbortSignal: abort any;
    performance: addEventListener removeEventListener dispatchEvent;
    process: _events _eventsCount _maxListeners setMaxListeners getMaxListeners emit addListener on prependListener once
      prependOnceListener removeListener off removeAllListeners listeners rawListeners listenerCount eventNames domain
      _tickCallback _fatalException setUncaughtExceptionCaptureCallback addUncaughtExceptionCaptureCallback
      hasUncaughtExceptionCaptureCallback ref unref;
    node:async_hooks: AsyncLocalStorage AsyncResource createHook executionAsyncResource asyncWrapProviders;
    node:diagnostics_channel: channel hasSubscribers subscribe tracingChannel unsubscribe boundedChannel Channel
      BoundedChannel;
    node:domain: _stack Domain createDomain create active;
    node:events: addAbortListener once on getEventListeners getMaxListeners listenerCount EventEmitter usingDomains
      captureRejectionSymbol captureRejections EventEmitterAsyncResource errorMonitor defaultMaxListeners
      kMaxEventTargetListeners kMaxEventTargetListenersWarned setMaxListeners init;
    node:stream: isDestroyed isDisturbed isErrored isReadable isWritable Readable Writable Duplex Transform PassThrough
      duplexPair pipeline addAbortSignal finished destroy compose setDefaultHighWaterMark getDefaultHighWaterMark Stream
      _isArrayBufferView _isUint8Array _uint8ArrayToBuffer;
    node:stream.promises: finished pipeline;
    node:stream/consumers: arrayBuffer blob buffer bytes text json;
    node:stream/web: ReadableStream ReadableStreamTee ReadableStreamDefaultReader ReadableStreamBYOBReader
      ReadableStreamBYOBRequest ReadableByteStreamController ReadableStreamDefaultController TransformStream
      TransformStreamDefaultController WritableStream WritableStreamDefaultWriter WritableStreamDefaultController
      ByteLengthQueuingStrategy CountQueuingStrategy TextEncoderStream TextDecoderStream;
    node:util: transferableAbortSignal transferableAbortController aborted;
    node:v8: promiseHooks`,

  'It holds times that virtual functions or the caller have supplied, and takes none itself': `
    Performance PerformanceEntry PerformanceMeasure PerformanceObserver PerformanceObserverEntryList
    PerformanceResourceTiming;
    performance: markResourceTiming clearResourceTimings setResourceTimingBufferSize onresourcetimingbufferfull;
    node:perf_hooks: Performance PerformanceEntry PerformanceMeasure PerformanceObserver PerformanceObserverEntryList
      PerformanceResourceTiming constants`,

  'It has state that all clients and runs share, like the variables of a module': `
    sessionStorage; navigator: locks`,

  'Its multipart boundary comes from a kept `crypto.randomInt`, so it follows the seed unless Node loaded its HTTP client before Zabsim': `
    Request Response`,

  'Only the event loop calls it back or feeds it, and that never runs during a run': `
    FinalizationRegistry; process: finalization; node:perf_hooks: monitorEventLoopDelay`,

  'It only writes output, and returns nothing that depends on time': `
    console: log info debug warn error dir trace assert clear count countReset group groupEnd groupCollapsed table dirxml
      profile profileEnd timeStamp context createTask Console _stdoutErrorHandler _stderrErrorHandler _ignoreErrors
      _times _stdout _stderr;
    process: stdout stderr emitWarning _rawDebug;
    node:util: debug debuglog;
    node:v8: takeCoverage stopCoverage`,

  'It ends or signals the simulated process, as `virtual-process.test.ts` shows': `
    process: exit abort kill exitCode _exiting`,

  'It loads or runs other code, in this context and with its replaced functions': `
    process: getBuiltinModule mainModule;
    node:module: _stat _cache _pathCache _extensions globalPaths wrap wrapper isBuiltin _readPackage _findPath
      _nodeModulePaths _resolveLookupPaths _load _resolveFilename createRequire _initPaths _preloadModules
      syncBuiltinESMExports Module registerHooks builtinModules runMain register constants enableCompileCache
      findPackageJSON flushCompileCache getCompileCacheDir stripTypeScriptTypes findSourceMap SourceMap
      getSourceMapsSupport setSourceMapsSupport;
    node:vm: runInThisContext isContext constants`,

  "It reads or changes a setting of the machine or the process, which doesn't change by itself": `
    Navigator;
    navigator: hardwareConcurrency userAgent platform;
    process: version versions arch platform release config features env title argv argv0 execArgv execPath debugPort
      allowedNodeEnvironmentFlags constrainedMemory loadEnvFile umask chdir cwd sourceMapsEnabled setSourceMapsEnabled
      getuid geteuid getgid getegid getgroups initgroups setgroups setegid seteuid setgid setuid noProcessWarnings
      _preload_modules _startProfilerIdleNotifier _stopProfilerIdleNotifier;
    node:crypto: getCiphers getCipherInfo getCurves getHashes getMacs setEngine getFips setFips fips secureHeapUsed
      constants;
    node:os: arch availableParallelism endianness getPriority setPriority homedir platform release tmpdir totalmem type
      userInfo version machine constants devNull;
    node:sea: isSea getAsset getRawAsset getAssetAsBlob getAssetKeys;
    node:util: setTraceSigInt;
    node:v8: cachedDataVersionTag setFlagsFromString startupSnapshot setHeapSnapshotNearHeapLimit
      setHeapProfileNearHeapLimit`,
};
