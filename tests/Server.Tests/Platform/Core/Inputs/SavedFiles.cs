using System.Text;

namespace Jarvis.Server.Tests.Platform.Core;

/// <summary>Writes text in the ways that editors, shells and copying change it.</summary>
internal static class SavedFiles
{
    public static IEnumerable<byte[]> GetEncodings(string text)
    {
        yield return Encoding.UTF8.GetBytes(text);
        foreach (var encoding in (Encoding[])[Encoding.UTF8, Encoding.Unicode, Encoding.BigEndianUnicode])
        {
            yield return encoding.GetBytes("\uFEFF" + text.ReplaceLineEndings("\r\n"));
        }
    }

    /// <summary>The encodings that cannot be read without guessing. Windows-1252 needs text that is not ASCII.</summary>
    public static IEnumerable<byte[]> GetUnreadableEncodings(string text)
    {
        var windows1252 = CodePagesEncodingProvider.Instance.GetEncoding(1252)!.GetBytes(text);
        yield return windows1252;
        yield return [.. Encoding.UTF8.Preamble, .. windows1252];
        yield return Encoding.Unicode.GetBytes(text);
        yield return Encoding.BigEndianUnicode.GetBytes(text);
        yield return [.. Encoding.Unicode.GetBytes("\uFEFF" + text), (byte)'\n'];
    }

    public static IEnumerable<byte[]> GetVariants(string text)
    {
        var lines = text.TrimEnd().Split('\n');
        string[] layouts =
        [
            text,
            string.Concat(lines.Select(line => $"  \t{line}\n")),
            string.Concat(lines.Select(line => $"{line}  \r\n")),
            $"\"{text.TrimEnd()}\"\n",
            $"'{text.TrimEnd()}'",
            $"“{text.TrimEnd()}”\n",
        ];
        return layouts.SelectMany(GetEncodings);
    }

    public static string Save(this TestFolder folder, string name, byte[] content)
    {
        File.WriteAllBytes(folder.File(name), content);
        return folder.File(name);
    }

    public static string Save(this TestFolder folder, string name, string content) =>
        folder.Save(name, Encoding.UTF8.GetBytes(content));
}
