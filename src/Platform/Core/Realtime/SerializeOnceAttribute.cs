namespace Jarvis.Platform.Core;

/// <summary>
/// Marks an immutable hub message that goes to many connections. Each instance is serialized to MessagePack only once.
/// </summary>
[AttributeUsage(AttributeTargets.Class, Inherited = false)]
internal sealed class SerializeOnceAttribute : Attribute;
