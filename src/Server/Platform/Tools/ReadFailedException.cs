namespace Jarvis.Server.Platform.Tools;

/// <summary>The requested data could not be read. Callers must not treat this as an empty result.</summary>
internal sealed class ReadFailedException(string reason) : Exception(reason);
