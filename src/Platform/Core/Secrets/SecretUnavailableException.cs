namespace Jarvis.Platform.Core;

/// <summary>A stored secret cannot be encrypted or decrypted. The message never contains a secret.</summary>
public sealed class SecretUnavailableException(string message, Exception? innerException = null)
    : IOException(message, innerException);
