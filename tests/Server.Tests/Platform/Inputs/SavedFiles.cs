using System.Text;

namespace Jarvis.Server.Tests.Platform.Inputs;

/// <summary>Writes text in the ways that editors, shells and copying change it.</summary>
internal static class SavedFiles
{
    public static IEnumerable<byte[]> GetEncodings(string text)
    {
        Encoding[] encodings = [Encoding.UTF8, Encoding.Unicode, Encoding.BigEndianUnicode];
        foreach (var encoding in encodings)
        {
            yield return encoding.GetBytes(text);
            yield return encoding.GetBytes("\uFEFF" + text.ReplaceLineEndings("\r\n"));
        }

        yield return CodePagesEncodingProvider.Instance.GetEncoding(1252)!.GetBytes(text);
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
