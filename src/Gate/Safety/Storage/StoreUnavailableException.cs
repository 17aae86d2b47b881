namespace Jarvis.Safety;

/// <summary>The safety store currently cannot be written or read.</summary>
public sealed class StoreUnavailableException(string message, Exception inner) : Exception(message, inner);
