namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>The embedding model that the server's build installs.</summary>
internal static class TestEncoderModel
{
    public static string Folder { get; } = Path.Combine(FindRepositoryRoot(), "artifacts/models");

    public static (string Key, string Value) Setting => ("Memory:ModelFolder", Folder);

    public static string FindRepositoryRoot()
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(folder.FullName, "Jarvis.slnx")))
        {
            folder = folder.Parent!;
        }

        return folder.FullName;
    }
}
