using System.Globalization;
using System.Text;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Maintenance.Apps;
using Jarvis.Maintenance.Updates;

namespace Jarvis.Maintenance.GuestChanges;

/// <summary>What one detached process does in a guest. The timeout applies to the script and to the reload command.</summary>
internal sealed record GuestWork(string Id, IReadOnlyList<FileWrite> Writes, string? Reload, TimeSpan Timeout)
{
    public string? Script { get; init; }
    public string Shell { get; init; } = "sh";

    public DetachedCommand ToCommand() =>
        new(
            [
                "sh",
                $"/run/jarvis-change-{Id}/run",
                Timeout.TotalSeconds.ToString("0", CultureInfo.InvariantCulture),
                Shell,
            ],
            2 * Timeout + TimeSpan.FromMinutes(5)
        )
        {
            Id = Id,
            OutputBytes = GuestOutput.WindowBytes,
        };
}

/// <summary>Transfers the work of a change to its guest, and interprets the result.</summary>
internal sealed class GuestChangeShell(GuestScriptRunner scripts)
{
    /// <summary>The exit code with which the guest refuses the work before it has replaced a file.</summary>
    public const int Refused = 80;
    public const int PartlyWritten = 81;

    /// <summary>The numbers have three digits, so that the guest sorts them correctly.</summary>
    private const int FirstPart = 100;

    private static readonly string Script = AppText.ReadResource("guest-change.sh");
    private static readonly string ApplyScript = $"{GuestScript.Prelude}\n{AppText.ReadResource("guest-apply.sh")}";

    public static GuestScript Ping { get; } = new(Script, "ping");

    public static GuestScript CreateCheck(GuestCheck check) =>
        new(Script, "check", check.Kind.ToString().ToLowerInvariant()) { Data = Encoding.UTF8.GetBytes(check.Value) };

    /// <summary>Returns a sentence for an exit code of <c>guest-apply.sh</c>, or null for success.</summary>
    public static string? DescribeFailure(int exitCode) =>
        exitCode switch
        {
            0 => null,
            Refused => "The files could not be written, and none was changed.",
            PartlyWritten => "Not every file could be written.",
            82 => "The script failed.",
            83 => "The script reached its time limit, or was killed.",
            84 => "The reload command failed.",
            85 => "The reload command reached its time limit, or was killed.",
            _ => $"The change was ended in the guest with exit code {exitCode}.",
        };

    /// <summary>Returns the scripts that transfer the work, in order. They start nothing.</summary>
    public static List<GuestScript> CreateUploads(GuestWork work)
    {
        var bundle = Encoding.ASCII.GetBytes(
            string.Concat(
                ListItems(work)
                    .Where(item => item.Content is not null)
                    .Select(item => $"{item.Name} {Convert.ToBase64String(item.Content!)}\n")
            )
        );
        var parts = bundle.Chunk(GuestScript.MaxDataBytes).ToList();
        return
        [
            .. parts.Select(
                (part, index) =>
                    new GuestScript(
                        Script,
                        "upload",
                        work.Id,
                        $"{FirstPart + index}",
                        index == parts.Count - 1 ? FileWrite.Hash(bundle) : "-"
                    )
                    {
                        Data = part,
                    }
            ),
        ];
    }

    /// <exception cref="ShellFailedException">The guest could not store the work.</exception>
    public async Task UploadAsync(GuestHandle handle, GuestWork work, CancellationToken cancellationToken)
    {
        foreach (var upload in CreateUploads(work))
        {
            if (await scripts.RunAsync(handle, upload, cancellationToken) is { ExitCode: not 0 } result)
            {
                throw new ShellFailedException(
                    $"The guest could not store the change in /run. Output: {UpdateText.ShowOutput(result.Errors)}"
                );
            }
        }
    }

    /// <summary>Deletes work that has not started, because it can hold passwords. A restart of the guest does so too.</summary>
    public async Task TryDiscardAsync(GuestHandle handle, string id, CancellationToken cancellationToken)
    {
        try
        {
            await scripts.RunAsync(handle, new(Script, "discard", id), cancellationToken);
        }
        catch (Exception e) when (GuestAptRunner.IsCommandError(e) || e is GuestGoneException)
        {
            // Only root can read the folder.
        }
    }

    private static IEnumerable<(string Name, byte[]? Content)> ListItems(GuestWork work)
    {
        foreach (var (index, write) in work.Writes.Index())
        {
            yield return ($"{index}.path", Encode(write.Path));
            yield return ($"{index}.real", Encode(write.RealPath));
            yield return ($"{index}.state", Encode($"{FileWrite.Hash(write.Before)} {write.Mode} {write.Owner}\n"));
            yield return ($"{index}.content", write.After);
            yield return ($"{index}.mode", Encode(write.NewMode));
            yield return ($"{index}.owner", Encode(write.NewOwner));
        }

        yield return ("script", Encode(work.Script));
        yield return ("reload", Encode(work.Reload));
        yield return ("run", Encode(ApplyScript));
    }

    private static byte[]? Encode(string? text) => text is null ? null : Encoding.UTF8.GetBytes(text);
}
