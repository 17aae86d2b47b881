namespace Jarvis.Simulator.Engine;

internal sealed record VirtualGuestAddress(string Address, int Prefix, bool V6);

internal sealed record VirtualGuestInterface(
    string Name,
    string Mac,
    IReadOnlyList<VirtualGuestAddress> Addresses,
    long RxBytes,
    long TxBytes
);

internal sealed record VirtualGuestOs(
    string Id,
    string Name,
    string PrettyName,
    string Version,
    string VersionId,
    string Kernel,
    string KernelVersion
);

internal sealed record VirtualGuestFileSystem(
    string Name,
    string MountPoint,
    string Type,
    long Total,
    long Used,
    string Device
);
