namespace Jarvis.Platform.Core;

/// <summary>The configuration cannot be loaded. The message is for the user and names the source and the cause.</summary>
internal sealed class ConfigurationException(string message, Exception? inner = null) : Exception(message, inner);
