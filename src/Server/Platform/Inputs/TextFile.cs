using System.Text;
using System.Text.Unicode;

namespace Jarvis.Server.Platform.Inputs;

/// <summary>Reads a small text file in any encoding that common editors and shells write.</summary>
internal static class TextFile
{
    public const int MaxBytes = 1024 * 1024;

    /// <exception cref="IOException">The file cannot be read or is larger than <see cref="MaxBytes"/>.</exception>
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
                throw new IOException("The file is larger than 1 MiB.");
            }
        }

        return content.ToArray();
    }

    /// <summary>Decodes UTF-8 and UTF-16 with or without a byte order mark, UTF-32 with one, and Windows-1252.</summary>
    public static string Decode(ReadOnlySpan<byte> bytes)
    {
        var encoding = DetectEncoding(bytes);
        if (encoding is UnicodeEncoding && bytes.Length % 2 == 1 && bytes[^1] == '\n')
        {
            // A Unix tool appended a one-byte line break.
            bytes = bytes[..^1];
        }

        return encoding.GetString(bytes).TrimStart('\uFEFF');
    }

    public static Encoding DetectEncoding(ReadOnlySpan<byte> bytes) =>
        bytes switch
        {
            [0xFF, 0xFE, 0, 0, ..] => Encoding.UTF32,
            [0, 0, 0xFE, 0xFF, ..] => new UTF32Encoding(bigEndian: true, byteOrderMark: true),
            [0xFF, 0xFE, ..] => Encoding.Unicode,
            [0xFE, 0xFF, ..] => Encoding.BigEndianUnicode,
            [0xEF, 0xBB, 0xBF, ..] => Encoding.UTF8,
            _ when HasUtf16HighBytes(bytes, offset: 1) => Encoding.Unicode,
            _ when HasUtf16HighBytes(bytes, offset: 0) => Encoding.BigEndianUnicode,
            _ when Utf8.IsValid(bytes) => Encoding.UTF8,
            _ => CodePagesEncodingProvider.Instance.GetEncoding(1252) ?? Encoding.Latin1,
        };

    // In UTF-16, the high byte of a Latin, Greek, Cyrillic, Hebrew or Arabic letter is below 7. Other encodings use
    // those bytes only for control characters.
    private static bool HasUtf16HighBytes(ReadOnlySpan<byte> bytes, int offset)
    {
        var count = 0;
        for (var i = offset; i < bytes.Length; i += 2)
        {
            if (bytes[i] < 7)
            {
                count++;
            }
        }

        return count * 4 > bytes.Length;
    }
}
