using System.Security.Cryptography;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Maintenance.Updates;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.GuestChanges;

/// <summary>The replacement of one file, which the guest makes only if the file is still as it was read.</summary>
/// <param name="Path">The requested path.</param>
/// <param name="RealPath">The path without links.</param>
/// <param name="Before">The present content, or null if the file does not exist.</param>
/// <param name="After">The new content, or null to delete the file.</param>
/// <param name="Mode">That of the existing file, or for a new one, as is <paramref name="Owner"/>.</param>
/// <param name="Owner">The user and group.</param>
internal sealed record FileWrite(string Path, string RealPath, byte[]? Before, byte[]? After, string Mode, string Owner)
{
    public const string Missing = "none";

    /// <summary>The mode that an existing file gets. Null keeps it.</summary>
    public string? NewMode { get; init; }

    /// <summary>The owner that an existing file gets. Null keeps it.</summary>
    public string? NewOwner { get; init; }

    public bool ChangesFile => Hash(Before) != Hash(After) || (NewMode ?? NewOwner) is not null;

    public static string Hash(byte[]? content) =>
        content is null ? Missing : Convert.ToHexStringLower(SHA256.HashData(content));
}

internal sealed record PlannedWrite(FileWrite Write, PlanBlock Diff)
{
    /// <summary>Whether a restore replaces content that Jarvis did not write. A script's edit looks like a user's.</summary>
    public bool NeedsCopy { get; init; }

    public string Binding => $"{Write.Path}|{Write.RealPath}|{FileWrite.Hash(Write.Before)}";
}

/// <summary>What an undo needs to restore a file. <c>Content</c> is null for a file that the change creates.</summary>
internal sealed record FileBackup(string RealPath, byte[]? Content, string Mode, string Owner, string WrittenHash)
{
    /// <summary>The hash when the script and the reload command had ended. Null without them, or if it was not read.</summary>
    public string? FinalHash { get; init; }

    /// <inheritdoc cref="FileWrite.NewMode"/>
    public string? WrittenMode { get; init; }

    /// <inheritdoc cref="FileWrite.NewOwner"/>
    public string? WrittenOwner { get; init; }

    public static FileBackup Create(FileWrite write) =>
        new(write.RealPath, write.Before, write.Mode, write.Owner, FileWrite.Hash(write.After))
        {
            WrittenMode = write.NewMode,
            WrittenOwner = write.NewOwner,
        };
}

/// <summary>Reads the files of a change, and computes their new or earlier contents. Changes nothing.</summary>
/// <param name="reader">Reads the files.</param>
/// <param name="policy">Judges the paths to write.</param>
/// <param name="readPolicies">Judges the paths of existing files, whose text a plan shows.</param>
/// <param name="getKernel">Redacts their text. Resolved on use, so that a tool can use this class.</param>
internal sealed class FileWritePlanner(
    GuestFileReader reader,
    PathPolicy policy,
    GuestPathPolicies readPolicies,
    Func<SafetyKernel> getKernel
)
{
    private const string Root = "root:root";

    /// <summary>stat names no account for the ID of a user inside a Docker container.</summary>
    private const string Unnamed = "UNKNOWN";

    /// <summary>Checks the paths as they are written, without reading the guest.</summary>
    /// <exception cref="PathRefusedException">A path must not be written.</exception>
    public void RequireWritablePaths(IReadOnlyList<FileChange> changes)
    {
        foreach (var change in changes)
        {
            policy.ToWriteInGuest(change.Path);
        }
    }

    /// <summary>Leaves out the files that already have their new content.</summary>
    /// <exception cref="WrongStateException">A file cannot be changed in this way.</exception>
    public async Task<List<PlannedWrite>> PlanAsync(
        GuestHandle handle,
        IReadOnlyList<FileChange> changes,
        GeneratedPasswords passwords,
        CancellationToken cancellationToken
    )
    {
        List<PlannedWrite> writes = [];
        foreach (var change in changes)
        {
            var file = await ReadAsync(handle, change.Path, cancellationToken);
            if (writes.Exists(planned => planned.Write.RealPath == file.Path))
            {
                throw Refuse(handle, change.Path, "it is a link to another file of this change");
            }

            var text = await OpenAsync(handle, change.Path, file, cancellationToken);
            writes.Add(Plan(handle, change, file, text, passwords));
        }

        return writes.FindAll(planned => planned.Write.ChangesFile);
    }

    /// <summary>Leaves out the files that already have their earlier content.</summary>
    /// <exception cref="WrongStateException">A file has changed since the run ended.</exception>
    public async Task<List<PlannedWrite>> PlanRestoreAsync(
        GuestHandle handle,
        IReadOnlyList<FileBackup> backups,
        CancellationToken cancellationToken
    )
    {
        List<PlannedWrite> writes = [];
        foreach (var backup in backups)
        {
            var file = await ReadAsync(handle, backup.RealPath, cancellationToken);
            var hash = FileWrite.Hash(GetContent(file));
            var write = CreateRestore(file, backup);
            if (!write.ChangesFile)
            {
                continue;
            }

            var isKnown = hash == backup.WrittenHash || hash == FileWrite.Hash(backup.Content);
            if (file.Path != backup.RealPath || (!isKnown && hash != backup.FinalHash))
            {
                throw new WrongStateException(
                    $"Cannot restore {Describe(handle, backup.RealPath)}, because it was changed in the meantime. "
                        + "Undo the later change first, or edit the file."
                );
            }

            var readPolicy = await readPolicies.GetAsync(handle, file.Path, cancellationToken);
            var before = TryShow(readPolicy, file.Path, write.Before);
            writes.Add(
                new(write, PlanBlocks.ForRestore(write, before, TryShow(readPolicy, file.Path, write.After)))
                {
                    NeedsCopy = !isKnown && write.Before is not null,
                }
            );
        }

        return writes;
    }

    /// <summary>Returns null if the file cannot be read.</summary>
    public async Task<string?> TryReadHashAsync(GuestHandle handle, string path, CancellationToken cancellationToken)
    {
        try
        {
            return FileWrite.Hash(GetContent(await ReadAsync(handle, path, cancellationToken)));
        }
        catch (Exception e) when (GuestAptRunner.IsCommandError(e) || e is PathRefusedException)
        {
            return null;
        }
    }

    /// <exception cref="WrongStateException">The file does not exist, or cannot be edited.</exception>
    public async Task<EditableText> OpenAsync(GuestHandle handle, string path, CancellationToken cancellationToken) =>
        await ReadAsync(handle, path, cancellationToken) is { Info: not null } file
            ? await OpenAsync(handle, path, file, cancellationToken)
            : throw Refuse(handle, path, "it does not exist");

    private static byte[]? GetContent(GuestFile file) => file.Info is null ? null : file.Bytes;

    /// <summary>Restores the mode and the owner only if the change has set them.</summary>
    private static FileWrite CreateRestore(GuestFile file, FileBackup backup)
    {
        var write = new FileWrite(file.Path, file.Path, GetContent(file), backup.Content, backup.Mode, backup.Owner);
        if (file.Info is not { } info)
        {
            return write;
        }

        var hasWrittenMode = backup.WrittenMode is not null && IsSameMode(info.Mode, backup.WrittenMode);
        return WithAccess(
            write,
            info,
            hasWrittenMode ? backup.Mode : null,
            backup.WrittenOwner is null ? null : backup.Owner
        );
    }

    /// <summary>Sets the mode and the owner, if an existing file has others.</summary>
    private static FileWrite WithAccess(FileWrite write, RemoteFileInfo info, string? mode, string? owner)
    {
        var keepsOwner = owner is null || owner == info.Owner || owner == info.Owner.Split(':')[0];
        return write with
        {
            NewMode = mode is null || IsSameMode(mode, info.Mode) ? null : mode,
            NewOwner = keepsOwner ? null : owner,
        };
    }

    private static bool IsSameMode(string first, string second) => first.TrimStart('0') == second.TrimStart('0');

    private static string Describe(GuestHandle handle, string path) =>
        $"{PlainText.Shown(path, 200)} in {handle.Guest.DisplayName}";

    private static WrongStateException Refuse(GuestHandle handle, string path, string reason) =>
        new($"Cannot edit {Describe(handle, path)}: {reason}.", "files");

    private static PlannedWrite Plan(
        GuestHandle handle,
        FileChange change,
        GuestFile file,
        EditableText text,
        GeneratedPasswords passwords
    )
    {
        if (file.Info is null && change.Content is null)
        {
            throw Refuse(handle, change.Path, "it does not exist. Specify its content to create it");
        }

        if (change.Version is not null && change.Version != text.Version)
        {
            throw Refuse(handle, change.Path, "it has changed since it was opened. Open it again");
        }

        var newText = change.Content ?? text.Edit(change.Edits!);
        var content = text.Merge(newText, passwords.Fill);
        var write = new FileWrite(
            change.Path,
            file.Path,
            GetContent(file),
            content,
            file.Info?.Mode ?? PlanBlocks.GetMode(change),
            file.Info?.Owner.Replace(Unnamed, "root", StringComparison.Ordinal) ?? change.Owner ?? Root
        );
        if (file.Info is { } info)
        {
            write = WithAccess(write, info, change.Mode, change.Owner);
            if (write.NewOwner is not null && info.Owner.Contains(Unnamed, StringComparison.Ordinal))
            {
                throw Refuse(
                    handle,
                    change.Path,
                    "its owner has no name, so an undo could not restore it. Omit owner, or use chown in the script"
                );
            }
        }

        return new(write, PlanBlocks.ForWrite(write, text.Text, newText));
    }

    private async Task<EditableText> OpenAsync(
        GuestHandle handle,
        string path,
        GuestFile file,
        CancellationToken cancellationToken
    )
    {
        if (file.Info is not null)
        {
            var readPolicy = await readPolicies.GetAsync(handle, path, cancellationToken);
            readPolicy.ToReadInGuest(path);
            readPolicy.ToReadInGuest(file.Path);
        }

        return new(Describe(handle, path), file.Bytes, text => getKernel().RedactFile(file.Path, text));
    }

    /// <summary>Returns null for a file that no reader may see.</summary>
    private string? TryShow(PathPolicy readPolicy, string path, byte[]? content)
    {
        try
        {
            return new EditableText(readPolicy.ToReadInGuest(path), content ?? [], text =>
                getKernel().RedactFile(path, text)
            ).Text;
        }
        catch (Exception e) when (e is PathRefusedException or WrongStateException)
        {
            return null;
        }
    }

    private async Task<GuestFile> ReadAsync(GuestHandle handle, string path, CancellationToken cancellationToken)
    {
        var file = await reader.ReadAsync(
            handle,
            path,
            EditableText.MaxBytes + 1,
            policy.ToWriteInGuest,
            cancellationToken
        );
        var reason = file switch
        {
            { HasForeignLink: true } => "its path leads through a link that root does not own. Specify the real path",
            { Info.IsFolder: true } => "it is a folder",
            { Bytes.Length: > EditableText.MaxBytes } =>
                $"it is larger than {Sizes.Format(EditableText.MaxBytes)}. Use a script",
            _ => null,
        };
        return reason is null ? file : throw Refuse(handle, path, reason);
    }
}
