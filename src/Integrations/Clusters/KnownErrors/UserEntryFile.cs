using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Clusters;

/// <summary>The user's own catalog entries. The file is read again when its size or time changes.</summary>
/// <param name="path">The file.</param>
/// <param name="isRequired">Whether a missing file is an error.</param>
internal sealed class UserEntryFile(string path, bool isRequired)
{
    public const string DefaultName = "known-errors.yaml";

    private readonly Lock _lock = new();
    private (DateTime WrittenAt, long Length)? _version;
    private CatalogContent _content = CatalogContent.Empty;

    public string Path => path;

    public static UserEntryFile Create(string? setting, DataFolder data) =>
        string.IsNullOrWhiteSpace(setting) ? new(data.File(DefaultName), false) : new(setting, true);

    public CatalogContent Read()
    {
        try
        {
            var file = new FileInfo(path);
            if (file.Exists && file.LinkTarget is not null)
            {
                file = new(file.ResolveLinkTarget(returnFinalTarget: true)!.FullName);
            }

            if (file.Exists)
            {
                return Read(file);
            }

            if (Directory.Exists(path))
            {
                return Fail("this is a folder, not a file.");
            }

            return isRequired ? Fail("the file does not exist.") : CatalogContent.Empty;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return Fail($"the file cannot be read: {e.Message}");
        }
    }

    private CatalogContent Read(FileInfo file)
    {
        lock (_lock)
        {
            var version = (file.LastWriteTimeUtc, file.Length);
            if (_version != version)
            {
                // A pipe has no length, and opening it would block.
                var text = file.Length == 0 ? "" : TextFile.Read(file.FullName);
                _content = CatalogReader.Read(path, text, isCustom: true);
                _version = version;
            }

            return _content;
        }
    }

    private CatalogContent Fail(string message) => new([], [new(path, null, message)]);
}
