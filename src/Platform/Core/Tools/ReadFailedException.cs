using System.Net;

namespace Jarvis.Platform.Core;

/// <summary>The requested data could not be read. Callers must not treat this as an empty result.</summary>
internal sealed class ReadFailedException(string reason) : Exception(reason)
{
    /// <summary>The status with which a web server rejected the request, if that is the cause.</summary>
    public HttpStatusCode? HttpStatus { get; init; }
}
