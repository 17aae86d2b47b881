using System.Text;

namespace Jarvis.Platform.Core;

/// <summary>Reads a small text file in UTF-8, or in the encoding that its byte order mark names.</summary>
internal static class TextFile
{
    public const int MaxBytes = 1024 * 1024;

    // Without its own byte order mark, the reader would replace this encoding with a lenient one for a file that has it.
    private static readonly UTF8Encoding StrictUtf8 = new(
        encoderShouldEmitUTF8Identifier: true,
        throwOnInvalidBytes: true
    );

    /// <exception cref="IOException">The file cannot be read or decoded, or is larger than <see cref="MaxBytes"/>.</exception>
    /// <exception cref="UnauthorizedAccessException">The file cannot be opened.</exception>
    public static string Read(string path) => Decode(ReadBytes(path));

    /// <summary>Reads to the end of the stream, because pipes and devices report no length.</summary>
    public static byte[] ReadBytes(string path)
    {
        using var file = File.OpenRead(path);
        using var content = new MemoryStream();
        Span<byte> buffer = stackalloc byte[4096];
        int count;
        while ((count = file.Read(buffer)) > 0)
        {
            content.Write(buffer[..count]);
            if (content.Length > MaxBytes)
            {
                throw new IOException("The file is larger than the limit of 1 MiB.");
            }
        }

        return content.ToArray();
    }

    /// <exception cref="TextEncodingException">The bytes are neither UTF-8 nor text with a byte order mark.</exception>
    public static string Decode(byte[] bytes)
    {
        try
        {
            using var reader = new StreamReader(new MemoryStream(bytes), StrictUtf8);
            var text = reader.ReadToEnd();

            // UTF-16 without a mark can be valid UTF-8, full of control characters. With a mark, half a character at
            // its end is replaced instead of refused.
            return text.AsSpan().ContainsAnyInRange('\0', '\u0006') || text.EndsWith('\uFFFD')
                ? throw new TextEncodingException()
                : text;
        }
        catch (DecoderFallbackException)
        {
            // Its message quotes the bytes, which may be part of a secret.
            throw new TextEncodingException();
        }
    }
}
