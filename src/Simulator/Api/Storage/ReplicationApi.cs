using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Simulator.Access;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Api;

/// <summary>Replication jobs and their status.</summary>
internal static partial class ReplicationApi
{
    private static readonly Privileges Audit = Privileges.From("VM.Audit");

    public static void Jobs(ApiCall call, Utf8JsonWriter json) =>
        json.WriteObjectArray(FilterVisible(call, call.Cluster.Replication.All.Values, 8), job =>
            Write(call, job, json)
        );

    public static void Read(ApiCall call, Utf8JsonWriter json)
    {
        var job = call.Cluster.Replication.Get(call.Path["id"]);
        call.Permissions.Require($"/vms/{job.VmId}", "VM.Audit");
        json.WriteStartObject();
        Write(call, job, json);
        json.WriteEndObject();
    }

    public static void OnNode(ApiCall call, Utf8JsonWriter json)
    {
        var node = call.LiveNode.Name;
        var guest = call.GetInt("guest");
        var jobs = call.Cluster.Replication.All.Values.Where(j =>
            call.Cluster.FindGuest(j.VmId)?.Node == node && (guest is null || j.VmId == guest)
        );
        json.WriteObjectArray(FilterVisible(call, jobs, 9), job =>
        {
            Write(call, job, json);
            json.WriteNumber("fail_count"u8, job.FailCount);
            json.WriteRounded("duration"u8, job.Duration);
            json.WriteNumber("last_sync"u8, job.LastSync?.ToUnixTimeSeconds() ?? 0);
            json.WriteNumber("last_try"u8, job.LastTry?.ToUnixTimeSeconds() ?? 0);
            json.WriteNumber("next_sync"u8, job.NextSync?.ToUnixTimeSeconds() ?? 0);
            json.WriteOptionalString("error"u8, job.Error);
            json.WriteString("vmtype"u8, call.Cluster.FindGuest(job.VmId)!.TypeName);
        });
    }

    public static void Log(ApiCall call, Utf8JsonWriter json)
    {
        var id = call.Path["id"];
        var job = call.Cluster.Replication.Get(id);
        if (!call.Permissions.HasAnyOnGuest(job.VmId, Audit))
        {
            throw EffectivePermissions.Denied($"/vms/{job.VmId}", "VM.Audit");
        }

        string[] lines =
        [
            $"{id}: start replication job",
            job.Error is null ? $"{id}: end replication job" : $"{id}: end replication job with error: {job.Error}",
        ];
        call.Total = lines.Length;
        json.WriteObjectArray(lines.Index().Skip(call.GetInt("start") ?? 0).Take(call.GetInt("limit") ?? 50), row =>
        {
            json.WriteNumber("n"u8, row.Index + 1);
            json.WriteString("t"u8, row.Item);
        });
    }

    public static void Add(ApiCall call, Utf8JsonWriter json)
    {
        var id = call.GetRequired("id");
        RequireWriteAccess(call, id);
        call.Cluster.Quorum.Require(call.LocalNode);
        call.Cluster.Replication.Add(
            new()
            {
                Id = id,
                Target = call.GetRequired("target"),
                Schedule = call.GetOptional("schedule") ?? "*/15",
                Rate = call.GetOptional("rate") is { } rate ? double.Parse(rate, CultureInfo.InvariantCulture) : null,
                Comment = call.GetOptional("comment"),
                Disabled = call.GetFlag("disable"),
            }
        );
    }

    /// <summary>Without <c>force</c>, Proxmox only marks the job, and removes it in its next run.</summary>
    public static void Remove(ApiCall call, Utf8JsonWriter json)
    {
        RequireWriteAccess(call, call.Path["id"]);
        call.Cluster.Quorum.Require(call.LocalNode);
        if (!call.GetFlag("force"))
        {
            call.Cluster.Replication.MarkForRemoval(call.Path["id"], call.GetFlag("keep"));
        }
        else if (call.GetFlag("keep"))
        {
            throw PveException.InvalidParameter("keep", "conflicts with parameter 'force'");
        }
        else
        {
            call.Cluster.Replication.Remove(call.Path["id"]);
        }
    }

    /// <summary>The only simulated edit takes back a removal.</summary>
    public static void Update(ApiCall call, Utf8JsonWriter json)
    {
        RequireWriteAccess(call, call.Path["id"]);
        call.Cluster.Quorum.Require(call.LocalNode);
        call.Cluster.Replication.Get(call.Path["id"]).Removal = null;
    }

    public static void ScheduleNow(ApiCall call, Utf8JsonWriter json)
    {
        RequireWriteAccess(call, call.Path["id"]);
        call.Cluster.Replication.RunSoon(call.Cluster.Replication.Get(call.Path["id"]));
        json.WriteStringValue("");
    }

    private static void RequireWriteAccess(ApiCall call, string id)
    {
        if (!JobId().IsMatch(id))
        {
            throw PveException.InvalidParameter("id", "value does not match the regex pattern");
        }

        var vmid = int.Parse(id.Split('-')[0], CultureInfo.InvariantCulture);
        if (call.MajorVersion < 9)
        {
            call.Permissions.Require("/storage", "Datastore.Allocate");
        }
        else if (!call.Permissions.HasAnyOnGuest(vmid, Privileges.From("VM.Replicate")))
        {
            throw EffectivePermissions.Denied($"/vms/{vmid}", "VM.Replicate");
        }
    }

    /// <summary>Before <paramref name="filteredSince"/>, one job of a guest that the caller cannot see fails the whole list.</summary>
    private static List<VirtualReplicationJob> FilterVisible(
        ApiCall call,
        IEnumerable<VirtualReplicationJob> jobs,
        int filteredSince
    )
    {
        List<VirtualReplicationJob> visible = [];
        foreach (var job in jobs)
        {
            if (call.Permissions.HasAnyOnGuest(job.VmId, Audit))
            {
                visible.Add(job);
            }
            else if (call.MajorVersion < filteredSince)
            {
                throw EffectivePermissions.Denied($"/vms/{job.VmId}", "VM.Audit");
            }
        }

        return visible;
    }

    private static void Write(ApiCall call, VirtualReplicationJob job, Utf8JsonWriter json)
    {
        json.WriteString("id"u8, job.Id);
        json.WriteString("type"u8, "local");
        json.WriteNumber("guest"u8, job.VmId);
        json.WriteNumber("jobnum"u8, job.Number);
        json.WriteString("target"u8, job.Target);
        json.WriteString("schedule"u8, job.Schedule);
        json.WriteOptionalString("source"u8, call.Cluster.FindGuest(job.VmId)?.Node);
        json.WriteOptionalString("comment"u8, job.Comment);
        json.WriteOptionalString("remove_job"u8, job.Removal);
        if (job.Rate is { } rate)
        {
            json.WriteNumber("rate"u8, rate);
        }

        if (job.Disabled)
        {
            json.WriteNumber("disable"u8, 1);
        }
    }

    [GeneratedRegex(@"\A[1-9][0-9]{2,8}-[0-9]{1,9}\z")]
    private static partial Regex JobId();
}
