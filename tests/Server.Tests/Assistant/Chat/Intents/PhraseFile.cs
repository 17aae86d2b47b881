namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>Reads the embedded tab-separated phrase files.</summary>
internal static class PhraseFile
{
    public static List<string[]> Read(string name)
    {
        using var stream = typeof(PhraseFile).Assembly.GetManifestResourceStream(name)!;
        using var reader = new StreamReader(stream);
        return [.. reader.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(l => l.Split('\t'))];
    }
}
