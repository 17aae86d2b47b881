using System.ComponentModel.DataAnnotations;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Jarvis.Maintenance.Power;

public sealed record UpsList(IReadOnlyList<UpsStatus> Items);

public sealed record UpsConnectionList(IReadOnlyList<UpsConnection> Items);

/// <param name="Host">The host name or IP address of the NUT server.</param>
/// <param name="Port">The TCP port of the NUT server.</param>
/// <param name="UpsName">The name in NUT's <c>ups.conf</c>. Optional if the server has one UPS.</param>
public sealed record UpsTestRequest(
    [property: MaxLength(255)] string Host,
    int Port = NutAddress.DefaultPort,
    [property: MaxLength(NutAddress.MaxUpsNameLength)] string? UpsName = null
);

/// <param name="UpsNames">The names of all UPSes on the server.</param>
/// <param name="UpsName">The UPS that was read. Null if the server has several and the request named none.</param>
/// <param name="Status">The status of that UPS.</param>
public sealed record UpsTestResult(IReadOnlyList<string> UpsNames, string? UpsName, UpsStatus? Status);

/// <param name="Host">The host name or IP address of the NUT server.</param>
/// <param name="Port">The TCP port of the NUT server.</param>
/// <param name="UpsName">The name in NUT's <c>ups.conf</c>. Optional if the server has one UPS.</param>
/// <param name="Name">The display name. The default is the name in NUT.</param>
/// <param name="Cluster">The key of the cluster that the UPS powers.</param>
/// <param name="Nodes">The nodes that the UPS powers. The default is all nodes of the cluster.</param>
public sealed record UpsRequest(
    [property: MaxLength(255)] string Host,
    int Port = NutAddress.DefaultPort,
    [property: MaxLength(NutAddress.MaxUpsNameLength)] string? UpsName = null,
    [property: MaxLength(NutAddress.MaxUpsNameLength)] string? Name = null,
    [property: MaxLength(64)] string? Cluster = null,
    [property: MaxLength(250)] IReadOnlyList<string>? Nodes = null
);

/// <param name="Cut">True cuts the simulated mains power, and false restores it.</param>
public sealed record DemoPowerRequest(bool Cut);

/// <summary>Averages over time. Each list is as long as <c>times</c>, and null means unknown.</summary>
public sealed record UpsHistory(
    IReadOnlyList<DateTimeOffset> Times,
    IReadOnlyList<double?> ChargePercent,
    IReadOnlyList<double?> RuntimeSeconds,
    IReadOnlyList<double?> LoadPercent,
    IReadOnlyList<double?> Watts,
    IReadOnlyList<PowerCut> PowerCuts
);

/// <param name="StartedAt">When the UPS was first seen on battery.</param>
/// <param name="EndedAt">When the UPS was first seen with power again. Null until then.</param>
public sealed record PowerCut(DateTimeOffset StartedAt, DateTimeOffset? EndedAt);

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(UpsConnection))]
[JsonSerializable(typeof(StoredUpsMemory))]
internal sealed partial class UpsJson : JsonSerializerContext;
