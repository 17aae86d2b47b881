namespace Jarvis.Simulator.Engine.Guests;

internal sealed record GuestAddress(string Address, int Prefix, bool V6);

internal sealed record GuestInterface(
    string Name,
    string Mac,
    IReadOnlyList<GuestAddress> Addresses,
    long RxBytes,
    long TxBytes
);

internal sealed record GuestOs(
    string Id,
    string Name,
    string PrettyName,
    string Version,
    string VersionId,
    string Kernel,
    string KernelVersion
);

internal sealed record GuestFileSystem(
    string Name,
    string MountPoint,
    string Type,
    long Total,
    long Used,
    string Device
);
