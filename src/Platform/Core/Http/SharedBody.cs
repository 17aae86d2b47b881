namespace Jarvis.Platform.Core;

/// <summary>Marks a route that only tests a part of a write, and so also takes the whole body of that write.</summary>
internal sealed record SharedBody(Type WriteType);
