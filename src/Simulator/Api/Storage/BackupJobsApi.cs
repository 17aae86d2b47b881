using System.Globalization;
using System.Text.Json;
using Jarvis.Simulator.Access;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Api;

/// <summary>Scheduled backup jobs.</summary>
internal static class BackupJobsApi
{
    private static readonly string[] TypedOptions =
        "all comment dow enabled exclude id mode node notes-template pool prune-backups schedule starttime storage vmid".Split(
            ' '
        );

    public static void List(ApiCall call, Utf8JsonWriter json) =>
        json.WriteObjectArray(call.Cluster.BackupJobs.All.Values, job =>
        {
            Write(job, json);
            if (job.NextRun is { } next)
            {
                json.WriteNumber("next-run"u8, next.ToUnixTimeSeconds());
            }
        });

    public static void Read(ApiCall call, Utf8JsonWriter json)
    {
        json.WriteStartObject();
        Write(call.Cluster.BackupJobs.Get(call.Path["id"]), json);
        json.WriteEndObject();
    }

    public static void Add(ApiCall call, Utf8JsonWriter json)
    {
        call.Cluster.Quorum.Require(call.LocalNode);
        var id = call.GetOptional("id") ?? "backup-" + Guid.NewGuid().ToString("N")[..12].Insert(8, "-");
        var job = new VirtualBackupJob
        {
            Id = id,
            Prune = "",
            NotesTemplate = null,
            Storage = call.Cluster.GetStorage(call.GetOptional("storage") ?? "local").Id,
        };
        RequireStorageAccess(call, job.Storage);
        Validate(call);
        if (!call.Arguments.ContainsKey("schedule") && !call.Arguments.ContainsKey("starttime"))
        {
            throw PveException.InvalidParameter("schedule", "neither 'starttime' nor 'schedule' were set");
        }

        Apply(call, job);
        call.Cluster.BackupJobs.Add(job);
    }

    public static void Update(ApiCall call, Utf8JsonWriter json)
    {
        call.Cluster.Quorum.Require(call.LocalNode);
        var job = call.Cluster.BackupJobs.All.GetValueOrDefault(call.Path["id"])
            ?? throw PveException.Failed("no such vzdump job");
        if (job.Options.ContainsKey("dumpdir") && !call.Permissions.Principal.IsRoot)
        {
            throw PveException.Failed("only root@pam may edit jobs with a 'dumpdir' option.");
        }

        RequireStorageAccess(call, job.Storage);
        RequireStorageAccess(call, call.GetOptional("storage") ?? job.Storage);
        Validate(call);
        job.Storage = call.GetOptional("storage") is { } storage ? call.Cluster.GetStorage(storage).Id : job.Storage;
        Apply(call, job);
        call.Cluster.BackupJobs.Reschedule(job.Id);
    }

    public static void Remove(ApiCall call, Utf8JsonWriter json) => call.Cluster.BackupJobs.Remove(call.Path["id"]);

    public static void NotBackedUp(ApiCall call, Utf8JsonWriter json) =>
        json.WriteObjectArray(call.Cluster.BackupJobs.GetGuestsWithoutBackupJob(), guest =>
        {
            json.WriteNumber("vmid"u8, guest.VmId);
            json.WriteString("type"u8, guest.TypeName);
            json.WriteString("name"u8, guest.Name);
        });

    private static void RequireStorageAccess(ApiCall call, string storage) =>
        call.Permissions.Require("/storage/" + storage, "Datastore.Allocate");

    private static void Validate(ApiCall call)
    {
        RootOnlySettings.RequireForBackup(
            call.Permissions.Principal,
            call.Arguments.Keys.Concat(call.GetList("delete"))
        );
        if (call.GetOptional("pool") is { } pool)
        {
            call.Permissions.Require("/pool/" + call.Cluster.GetPool(pool).Id, "VM.Backup");
        }

        var conflict = call.GetFlag("all") ? "all" : Array.Find(["exclude", "pool"], call.Arguments.ContainsKey);
        if (conflict is not null && call.Arguments.ContainsKey("vmid"))
        {
            throw PveException.InvalidParameter(conflict, "option conflicts with option 'vmid'");
        }
    }

    private static void Apply(ApiCall call, VirtualBackupJob job)
    {
        var delete = call.GetList("delete");
        job.Schedule = call.GetOptional("schedule") ?? call.GetOptional("starttime") ?? job.Schedule;
        job.All = call.GetFlag("all", job.All && !delete.Contains("all"));
        job.Enabled = call.GetFlag("enabled", job.Enabled);
        job.Mode = call.GetOptional("mode") ?? job.Mode;
        job.Prune = delete.Contains("prune-backups") ? "" : call.GetOptional("prune-backups") ?? job.Prune;
        job.Node = delete.Contains("node") ? null : call.GetOptional("node") ?? job.Node;
        job.Pool = delete.Contains("pool") ? null : call.GetOptional("pool") ?? job.Pool;
        job.Comment = delete.Contains("comment") ? null : call.GetOptional("comment") ?? job.Comment;
        job.NotesTemplate = call.GetOptional("notes-template") ?? job.NotesTemplate;
        call.ApplyTo(job.Options);
        foreach (var option in TypedOptions)
        {
            job.Options.Remove(option);
        }

        Replace(call, "vmid", job.Guests);
        Replace(call, "exclude", job.Exclude);
        KeepOneSelection(call, job);
        if (!job.All && job.Pool is null && job.Guests.Count == 0)
        {
            throw PveException.InvalidParameter("vmid", "property is missing and it is not optional");
        }
    }

    /// <summary>A new selection replaces the other kinds, and an exclusion list implies all guests.</summary>
    private static void KeepOneSelection(ApiCall call, VirtualBackupJob job)
    {
        job.All |= job.Exclude.Count > 0 && job.Pool is null;
        if (call.Arguments.ContainsKey("vmid"))
        {
            job.All = false;
            job.Pool = null;
            job.Exclude.Clear();
        }
        else if (call.GetFlag("all"))
        {
            job.Pool = null;
            job.Guests.Clear();
        }
        else if (job.Pool is not null)
        {
            job.All = false;
            job.Guests.Clear();
            job.Exclude.Clear();
        }
    }

    private static void Replace(ApiCall call, string name, List<int> list)
    {
        if (call.GetList("delete").Contains(name))
        {
            list.Clear();
        }

        if (call.Arguments.ContainsKey(name))
        {
            list.Clear();
            list.AddRange(
                call.GetList(name)
                    .Select(v =>
                        int.TryParse(v, NumberStyles.None, CultureInfo.InvariantCulture, out var n)
                            ? n
                            : throw PveException.InvalidParameter(
                                name,
                                "invalid format - value does not look like a valid VM ID"
                            )
                    )
            );
        }
    }

    private static void Write(VirtualBackupJob job, Utf8JsonWriter json)
    {
        json.WriteString("id"u8, job.Id);
        json.WriteString("type"u8, "vzdump");
        json.WriteFlag("enabled"u8, job.Enabled);
        json.WriteString("schedule"u8, job.Schedule);
        json.WriteString("storage"u8, job.Storage);
        json.WriteString("mode"u8, job.Mode);
        json.WriteOptionalString("vmid"u8, string.Join(',', job.Guests));
        json.WriteOptionalString("exclude"u8, string.Join(',', job.Exclude));
        json.WriteOptionalString("pool"u8, job.Pool);
        json.WriteOptionalString("node"u8, job.Node);
        json.WriteOptionalString("comment"u8, job.Comment);
        json.WriteOptionalString("notes-template"u8, job.NotesTemplate);
        var options = new ConfigSection(job.Options);
        options.Set("prune-backups", job.Prune);
        if (job.All)
        {
            json.WriteFlag("all"u8, true);
        }

        if (options.Remove("bwlimit", out var limit))
        {
            json.WriteNumber("bwlimit"u8, long.Parse(limit, CultureInfo.InvariantCulture));
        }

        // These are sent as property strings, and returned as objects.
        foreach (var key in (string[])["fleecing", "performance", "prune-backups"])
        {
            if (options.Remove(key, out var text))
            {
                json.WriteStartObject(key);
                foreach (var pair in text.Split(',').Select(property => property.Split('=', 2)))
                {
                    json.WriteString(pair.Length == 2 ? pair[0] : "enabled", pair[^1]);
                }

                json.WriteEndObject();
            }
        }

        json.WriteOptions(options, null);
    }
}
