using Dapper;
using Jarvis.Platform.Core;

// Compiled into every project of the server, because Dapper.AOT reads these attributes per assembly.
[module: DapperAot]
[module: TypeHandler(typeof(DateTimeOffset), typeof(UnixMillisecondsHandler))]
[module: TypeHandler(typeof(Guid), typeof(GuidBytesHandler))]
