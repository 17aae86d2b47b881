namespace Jarvis.Platform.Core;

/// <summary>The content of a file is not text in an encoding that <see cref="TextFile"/> reads.</summary>
internal sealed class TextEncodingException() : IOException("The text is not valid UTF-8. Save the file as UTF-8.");
