namespace Jarvis.Platform.Core;

/// <summary>
/// Decides which files of a backup can be read without the recovery key. Only files that are known to give no access
/// qualify, so a file that an operator or a new feature adds is encrypted.
/// </summary>
internal static class BackupContents
{
    /// <summary>The subfolder for copies of configuration files, each under its absolute path.</summary>
    public const string ConfigurationFolder = "restored-configuration";

    private static readonly string[] ReadableFiles = [.. DataFiles.All, DataInventory.Name, "known-errors.yaml"];

    /// <param name="root">The data folder, or an unpacked backup.</param>
    /// <param name="path">The file's relative path.</param>
    public static bool NeedsRecoveryKey(string root, string path)
    {
        // A CA certificate that is restored without its key would prevent the start.
        var file = Path.Combine(root, path == "tls/ca.pem" ? "tls/ca.key" : path);
        return !ReadableFiles.Contains(path) && !IsEmptyOrEncrypted(file);
    }

    private static bool IsEmptyOrEncrypted(string file)
    {
        if (!File.Exists(file))
        {
            return false;
        }

        using var stream = new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        var start = new byte[SecretKey.Prefix.Length];
        return stream.ReadAtLeast(start, start.Length, throwOnEndOfStream: false) == 0 || SecretKey.IsEncrypted(start);
    }
}
