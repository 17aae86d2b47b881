namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Computes the difference between two views. Ignores noise: CPU is compared to 0.1 %, memory to 1 MiB, and rates to
/// three significant digits.
/// </summary>
internal static class SnapshotDiff
{
    public static ClusterDelta? Between(ClusterView before, ClusterView after)
    {
        var header = before.Header with { ObservedAt = after.Header.ObservedAt } == after.Header ? null : after.Header;
        var nodes = DiffRows(before.Nodes, after.Nodes, n => n.Name, StringComparer.Ordinal, SameNode);
        var storages = DiffRows(before.Storages, after.Storages, s => s.Id, StringComparer.Ordinal, SameStorage);
        var tasks = DiffRows(before.Tasks, after.Tasks, t => t.Upid, StringComparer.Ordinal, (a, b) => a == b);
        var numbers = new GuestNumbersBuilder();
        var guests = DiffRows(
            before.Guests,
            after.Guests,
            g => g.Vmid,
            Comparer<int>.Default,
            (a, b) =>
            {
                if (ReferenceEquals(a, b))
                {
                    return true;
                }

                if (!SameGuest(a, b))
                {
                    return false;
                }

                numbers.AddIfChanged(a, b);
                return true;
            }
        );

        if (
            header is null
            && nodes.None
            && guests.None
            && storages.None
            && tasks.None
            && numbers.Count == 0
            && before.Header.ObservedAt == after.Header.ObservedAt
        )
        {
            return null;
        }

        return new()
        {
            Header = header,
            ObservedAt = after.Header.ObservedAt,
            Nodes = nodes.Changed,
            Guests = guests.Changed,
            GuestNumbers = numbers.Count == 0 ? null : numbers.Build(),
            Storages = storages.Changed,
            Tasks = tasks.Changed,
            RemovedNodes = nodes.Removed,
            RemovedGuests = guests.Removed,
            RemovedStorages = storages.Removed,
            RemovedTasks = tasks.Removed,
        };
    }

    /// <summary>Compares all fields of a guest except its metrics.</summary>
    internal static bool SameGuest(GuestView a, GuestView b) =>
        a.Name == b.Name
        && a.Node == b.Node
        && a.Type == b.Type
        && a.Status == b.Status
        && a.Halt == b.Halt
        && a.MaxCpu == b.MaxCpu
        && a.MaxMemory == b.MaxMemory
        && a.MaxDisk == b.MaxDisk
        && a.DiskResizes == b.DiskResizes
        && a.DiskLimitedBy == b.DiskLimitedBy
        && a.StartedAt == b.StartedAt
        && a.Pool == b.Pool
        && a.Lock == b.Lock
        && a.HaState == b.HaState
        && a.Template == b.Template
        && a.VmidSince == b.VmidSince
        && a.Missing == b.Missing
        && (ReferenceEquals(a.Tags, b.Tags) || a.Tags.SequenceEqual(b.Tags));

    private static bool SameNode(NodeView a, NodeView b) =>
        ReferenceEquals(a, b)
        || a with
        {
            ObservedAt = b.ObservedAt,
            Cpu = null,
            Memory = null,
            Swap = null,
            RootUsed = null,
            IoWait = null,
            Load = null,
        } == b with { Cpu = null, Memory = null, Swap = null, RootUsed = null, IoWait = null, Load = null }
            && Quantizer.Thousandths(a.Cpu) == Quantizer.Thousandths(b.Cpu)
            && Quantizer.Thousandths(a.IoWait) == Quantizer.Thousandths(b.IoWait)
            && Quantizer.MiB(a.Memory) == Quantizer.MiB(b.Memory)
            && Quantizer.MiB(a.Swap) == Quantizer.MiB(b.Swap)
            && Quantizer.MiB(a.RootUsed) == Quantizer.MiB(b.RootUsed)
            && (
                ReferenceEquals(a.Load, b.Load)
                || a.Load is not null && b.Load is not null && a.Load.SequenceEqual(b.Load)
            );

    private static bool SameStorage(StorageView a, StorageView b) =>
        ReferenceEquals(a, b)
        || a with { Used = null, Content = [], OnNodes = [] } == b with { Used = null, Content = [], OnNodes = [] }
            && a.OnNodes.SequenceEqual(b.OnNodes)
            && a.Content.SequenceEqual(b.Content)
            && Quantizer.FourDigits(a.Used) == Quantizer.FourDigits(b.Used);

    private static (IReadOnlyList<TRow>? Changed, IReadOnlyList<TKey>? Removed, bool None) DiffRows<TRow, TKey>(
        IReadOnlyList<TRow> before,
        IReadOnlyList<TRow> after,
        Func<TRow, TKey> key,
        IComparer<TKey> order,
        Func<TRow, TRow, bool> areEqual
    )
    {
        List<TRow>? changed = null;
        List<TKey>? removed = null;
        var i = 0;
        var j = 0;
        while (i < before.Count || j < after.Count)
        {
            var comparison = (i == before.Count, j == after.Count) switch
            {
                (true, _) => 1,
                (_, true) => -1,
                _ => order.Compare(key(before[i]), key(after[j])),
            };
            switch (comparison)
            {
                case < 0:
                    (removed ??= []).Add(key(before[i++]));
                    break;
                case > 0:
                    (changed ??= []).Add(after[j++]);
                    break;
                default:
                    if (!areEqual(before[i++], after[j]))
                    {
                        (changed ??= []).Add(after[j]);
                    }
                    j++;
                    break;
            }
        }

        return (changed, removed, changed is null && removed is null);
    }
}

/// <summary>
/// Rounds metrics to the precision that is sent to clients. Smaller changes count as noise. -1 means unknown.
/// </summary>
internal static class Quantizer
{
    public static int Thousandths(double? fraction) => fraction is { } f ? (int)Math.Round(f * 1000) : -1;

    public static int MiB(long? bytes) => bytes is { } b ? (int)Math.Min(int.MaxValue, (b + (1 << 19)) >> 20) : -1;

    public static long ThreeDigits(double? rate) =>
        rate is { } r ? RoundToSignificantDigits((long)Math.Round(r), 1000) : -1;

    public static long FourDigits(long? bytes) => bytes is { } b ? RoundToSignificantDigits(b, 10000) : -1;

    private static long RoundToSignificantDigits(long value, long limit)
    {
        long unit = 1;
        while (value / unit >= limit)
        {
            unit *= 10;
        }

        return (value + unit / 2) / unit * unit;
    }
}

/// <summary>Builds the columns of <see cref="GuestNumbers"/>.</summary>
internal sealed class GuestNumbersBuilder
{
    private readonly List<int> _vmids = [],
        _cpu = [],
        _memory = [],
        _memoryHost = [],
        _disk = [];
    private readonly List<long> _netIn = [],
        _netOut = [],
        _diskRead = [],
        _diskWrite = [];

    public int Count => _vmids.Count;

    public void AddIfChanged(GuestView a, GuestView b)
    {
        if (
            Quantizer.Thousandths(a.Cpu) == Quantizer.Thousandths(b.Cpu)
            && Quantizer.MiB(a.Memory) == Quantizer.MiB(b.Memory)
            && Quantizer.MiB(a.MemoryHost) == Quantizer.MiB(b.MemoryHost)
            && Quantizer.MiB(a.Disk) == Quantizer.MiB(b.Disk)
            && Quantizer.ThreeDigits(a.NetIn) == Quantizer.ThreeDigits(b.NetIn)
            && Quantizer.ThreeDigits(a.NetOut) == Quantizer.ThreeDigits(b.NetOut)
            && Quantizer.ThreeDigits(a.DiskRead) == Quantizer.ThreeDigits(b.DiskRead)
            && Quantizer.ThreeDigits(a.DiskWrite) == Quantizer.ThreeDigits(b.DiskWrite)
        )
        {
            return;
        }

        Add(b);
    }

    public void Add(GuestView guest)
    {
        _vmids.Add(guest.Vmid);
        _cpu.Add(Quantizer.Thousandths(guest.Cpu));
        _memory.Add(Quantizer.MiB(guest.Memory));
        _memoryHost.Add(Quantizer.MiB(guest.MemoryHost));
        _disk.Add(Quantizer.MiB(guest.Disk));
        _netIn.Add(Quantizer.ThreeDigits(guest.NetIn));
        _netOut.Add(Quantizer.ThreeDigits(guest.NetOut));
        _diskRead.Add(Quantizer.ThreeDigits(guest.DiskRead));
        _diskWrite.Add(Quantizer.ThreeDigits(guest.DiskWrite));
    }

    public GuestNumbers Build() =>
        new()
        {
            Vmids = _vmids,
            Cpu = _cpu,
            Memory = _memory,
            MemoryHost = _memoryHost,
            Disk = _disk,
            NetIn = _netIn,
            NetOut = _netOut,
            DiskRead = _diskRead,
            DiskWrite = _diskWrite,
        };
}
