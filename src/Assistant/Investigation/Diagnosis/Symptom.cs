using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Capacity;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Events;

namespace Jarvis.Assistant.Investigation;

/// <summary>What was observed. A cause is reported only if it can produce the symptom.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<Symptom>))]
public enum Symptom
{
    /// <summary>Anything: the target's state, its failed tasks and its node's journal are all searched.</summary>
    Unspecified,

    /// <summary>A guest stopped or restarted without a request.</summary>
    Stopped,
    StartFailed,

    /// <summary>A guest is paused, hangs or reports disk errors.</summary>
    Frozen,
    Slow,
    Locked,
    BackupFailed,

    /// <summary>A node is offline or rebooted without a request.</summary>
    NodeDown,

    /// <summary>A storage or disk is full, offline or degraded.</summary>
    StorageError,

    /// <summary>A running guest or node cannot be reached over the network.</summary>
    Unreachable,
    MigrationFailed,
    ReplicationFailed,

    /// <summary>A guest does not stop, shut down or reboot on request.</summary>
    StopFailed,

    /// <summary>A refresh of the package lists, or an upgrade by Jarvis, failed.</summary>
    UpdateFailed,

    /// <summary>A task of any type failed.</summary>
    TaskFailed,

    /// <summary>A node or guest rebooted, with or without a request.</summary>
    Rebooted,

    /// <summary>A service check of a running guest fails.</summary>
    ServiceDown,

    /// <summary>A storage is short of space.</summary>
    StorageFull,
}

/// <summary>The component that a fault is about. Evidence about another one cannot explain it.</summary>
internal enum FaultSubject
{
    Anything,
    Space,
    Pool,
    Disk,
}

internal static class Symptoms
{
    /// <summary>Returns null for alerts that state their own cause, such as an expiring certificate.</summary>
    public static Symptom? FromAlertKind(string kind) =>
        kind switch
        {
            AlertKinds.GuestCrashed or AlertKinds.GuestFlapping => Symptom.Stopped,
            AlertKinds.GuestPaused or AlertKinds.GuestDiskError or AlertKinds.GuestInternalError => Symptom.Frozen,
            AlertKinds.NodeOffline or AlertKinds.NodeNotReporting or AlertKinds.GuestUnreachable => Symptom.NodeDown,
            AlertKinds.Cpu or AlertKinds.Load => Symptom.Slow,
            AlertKinds.StorageFull or AlertKinds.StorageOffline => Symptom.StorageError,
            AlertKinds.DiskHealth or AlertKinds.PoolHealth => Symptom.StorageError,
            AlertKinds.StaleLock => Symptom.Locked,
            AlertKinds.BackupFailed => Symptom.BackupFailed,
            AlertKinds.HighAvailability => Symptom.Unspecified,
            AlertKinds.ServiceDown => Symptom.ServiceDown,
            _ when AlertKinds.IsApp(kind) => Symptom.ServiceDown,
            ReplicationCheck.Kind => Symptom.ReplicationFailed,
            _ => null,
        };

    public static FaultSubject GetSubject(string alertKind) =>
        alertKind switch
        {
            AlertKinds.StorageFull => FaultSubject.Space,
            AlertKinds.PoolHealth => FaultSubject.Pool,
            AlertKinds.DiskHealth => FaultSubject.Disk,
            _ => FaultSubject.Anything,
        };

    public static Symptom FromTaskType(string type) =>
        type switch
        {
            "vzdump" => Symptom.BackupFailed,
            "qmstart" or "vzstart" or "hastart" => Symptom.StartFailed,
            "qmstop" or "vzstop" or "qmshutdown" or "vzshutdown" or "qmreboot" or "vzreboot" => Symptom.StopFailed,
            "hastop" or "hashutdown" or "stopall" => Symptom.StopFailed,
            "qmigrate" or "vzmigrate" or "hamigrate" or "migrateall" => Symptom.MigrationFailed,
            TaskFacts.ReplicationType => Symptom.ReplicationFailed,
            TaskFacts.UpdateType => Symptom.UpdateFailed,
            _ => Symptom.TaskFailed,
        };

    public static bool IsTaskFailure(this Symptom symptom) =>
        symptom
            is Symptom.BackupFailed
                or Symptom.StartFailed
                or Symptom.StopFailed
                or Symptom.MigrationFailed
                or Symptom.ReplicationFailed
                or Symptom.UpdateFailed
                or Symptom.TaskFailed;

    /// <summary>Whether a failed task of this type is the symptom. Consoles often end with an error when they are closed.</summary>
    public static bool Includes(this Symptom symptom, string taskType) =>
        symptom is Symptom.TaskFailed ? !TaskNames.IsConsole(taskType) : symptom == FromTaskType(taskType);
}
