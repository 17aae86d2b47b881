using Jarvis.Platform.Core;

namespace Jarvis.Server.Cli;

/// <summary><c>jarvis accept-loss secrets.key</c>: moves the secrets that cannot be decrypted to the quarantine.</summary>
internal static class SecretKeyLoss
{
    public const string Consequence =
        "Enter the API tokens, model keys, channel secrets and other passwords again in the dashboard. All users must "
        + "sign in again, authenticator apps must be reset, and devices need the new tls/ca.pem.";

    /// <returns>The folder that the files were moved to.</returns>
    public static string Accept(DataFolder data, TimeProvider time)
    {
        var names = SecretFileScanner
            .Scan(data.Path)
            .Where(file => file.IsEncrypted)
            .Select(file => file.Name)
            .ToList();
        if (names.Contains("tls/ca.key"))
        {
            // A CA certificate without its key would prevent the start.
            names.Insert(0, "tls/ca.pem");
        }

        // The keyring is first: an interrupted run then still counts as a loss and can be repeated.
        names.Insert(0, Keyring.FileName);
        var stamp = Timestamps.FormatForUniqueName(time.GetUtcNow());
        var quarantine = Path.Combine(data.File(DataFiles.Quarantine), stamp);
        foreach (var name in names.Where(name => File.Exists(data.File(name))))
        {
            var target = Path.Combine(quarantine, name);
            DataFolderBackup.CreatePrivateFolder(Path.GetDirectoryName(target)!);
            File.Move(data.File(name), target);
        }

        return quarantine;
    }
}
