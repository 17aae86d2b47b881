using System.Data.Common;
using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Core;

/// <summary>
/// Lets a SQL migration move secrets from files and other columns into the table <c>secrets</c>, as part of its
/// transaction. The files are deleted only after the commit, so an interrupted migration loses nothing.
/// </summary>
public sealed partial class SecretConversion(SecretProtector protector, ILogger<SecretConversion> log)
{
    /// <summary>The operator's own files, which are converted but never deleted.</summary>
    internal ConfiguredFiles ConfiguredFiles { get; init; } = new([]);

    /// <summary>Encrypts instead, for a copy of a data folder that has no key yet and must not get one.</summary>
    internal SecretProtector? TargetProtector { get; init; }

    /// <summary>Registers the SQL functions of the migrations.</summary>
    /// <param name="connection">The connection that migrates.</param>
    /// <param name="conversion">Null for a copy that needs no secrets. All of them then count as lost.</param>
    internal static void AddFunctions(SqliteConnection connection, SecretConversion? conversion)
    {
        connection.CreateFunction("had_secret_file", (string name) => conversion?.HadFile(name) is true);
        connection.CreateFunction("read_secret_file", (string name) => conversion?.ReadFile(name));
        connection.CreateFunction("decrypt_secret", (string purpose, string? value) =>
            value is null ? null : conversion?.Decrypt(purpose, value)
        );
        connection.CreateFunction("encrypt_secret", (string kind, string id, string name, string? secret) =>
            (secret is null ? null : conversion?.Encrypt(SecretRow.GetPurpose(kind, id, name), secret)) ?? ""
        );
    }

    /// <summary>
    /// Deletes the files that a migration has listed in <c>converted_files</c>. A file that could not be decrypted goes to
    /// the quarantine instead. After a failure, the next start tries again.
    /// </summary>
    internal void DeleteConvertedFiles(SqliteConnection connection, DataFolder folder)
    {
        try
        {
            var names = SecretRows.ListConvertedFiles(connection);
            if (names.Count == 0)
            {
                return;
            }

            var files = names.FindAll(name => IsOwnFile(folder, name));
            // A running backup may have copied the database before the migration, and then needs the files.
            using var changeLock =
                files.Count == 0 ? null : folder.LockForChangeAsync(CancellationToken.None).GetAwaiter().GetResult();
            files.ForEach(name => Delete(folder, name));
            SecretRows.ClearConvertedFiles(connection);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or DbException)
        {
            LogNotDeleted(e.Message);
        }
    }

    private bool IsOwnFile(DataFolder folder, string name) =>
        IsInSubfolder(name) && File.Exists(folder.File(name)) && !ConfiguredFiles.Contains(folder.File(name));

    // A name can be built from stored text, such as the name of a model.
    private static bool IsInSubfolder(string name) => name.Split('/') is [not ("" or "." or ".."), not ""];

    private void Delete(DataFolder folder, string name)
    {
        if (ReadFile(name) is not null)
        {
            File.Delete(folder.File(name));
            return;
        }

        var target = Path.Combine(folder.File(DataFiles.Quarantine), "upgrade", name);
        DataFolderBackup.CreatePrivateFolder(Path.GetDirectoryName(target)!);
        File.Move(folder.File(name), target, overwrite: true);
        LogQuarantined(name, target);
    }

    private bool HadFile(string name)
    {
        var quarantine = Path.Combine(protector.Folder, DataFiles.Quarantine);
        string[] folders =
        [
            protector.Folder,
            .. Directory.Exists(quarantine) ? Directory.GetDirectories(quarantine) : [],
        ];
        return Array.Exists(folders, folder => File.Exists(Path.Combine(folder, name)));
    }

    /// <summary>Returns null if the file is missing or damaged. Any other error fails the migration, which is retried.</summary>
    private string? ReadFile(string name)
    {
        if (!IsInSubfolder(name))
        {
            return null;
        }

        // An unavailable key must not make every secret look damaged.
        _ = protector.LoadKeyring();
        try
        {
            return protector.ReadText(Path.Combine(protector.Folder, name));
        }
        catch (Exception e)
            when (e
                    is FileNotFoundException
                        or DirectoryNotFoundException
                        or SecretUnavailableException
                        or TextEncodingException
            )
        {
            return null;
        }
    }

    private string? Decrypt(string purpose, string value)
    {
        _ = protector.LoadKeyring();
        try
        {
            return protector.Unprotect(purpose, value);
        }
        catch (SecretUnavailableException)
        {
            return null;
        }
    }

    private string Encrypt(string purpose, string secret) => (TargetProtector ?? protector).Protect(purpose, secret);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Cannot delete the secret files of the previous release; the next start tries again. Cause: {Reason}"
    )]
    private partial void LogNotDeleted(string reason);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Name} cannot be decrypted and was moved to {Target}; enter the secret again in the dashboard"
    )]
    private partial void LogQuarantined(string name, string target);
}
