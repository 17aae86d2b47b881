using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;
using Jarvis.Platform.Search;
using Jarvis.Safety;

namespace Jarvis.Integrations.Home;

/// <summary>Smart home tools. They reach only the Home Assistant entities that an administrator has exposed.</summary>
[RequiresIntegration(Integration.Home)]
internal sealed class HomeTools(
    HomeAssistantStateWorker homeState,
    HomeSettingsStore store,
    HomeDeviceController deviceController,
    PresenceTracker presence,
    PresenceStore history,
    NodeShellService shellService,
    TimeProvider time
)
{
    private const int MaxAttributes = 60;
    private const string DoorDescription = "door name, e.g. front door";

    /// <summary>Service fields that would extend a call beyond the one entity that the safety gate checked.</summary>
    private static readonly string[] TargetFields =
    [
        "entity_id",
        "area_id",
        "device_id",
        "floor_id",
        "label_id",
        "target",
    ];

    [
        Tool(Tier.Green, Outside = false),
        Description(
            "Who is at home or away, and since when. A person without a state has an unknown location, "
                + "with the reason given."
        )
    ]
    [Examples(
        "who is home",
        "is anyone at home",
        "is {name} home",
        "is the house empty",
        "who is away right now",
        "is anybody in",
        "is anybody home",
        "where is everyone",
        "is everybody home",
        "who is at home"
    )]
    [Headline(
        "At home: {items(state=home,justArrived).name}.",
        "{?items}{?!items(!state)}Nobody is at home.",
        "It is unknown who is at home."
    )]
    [ShowTable("items", "name | state??unknown | Changed: since | Notes: {?!state}{reason}")]
    public Rows<PersonView> GetWhoIsHome()
    {
        if (!store.Settings.Presence.On)
        {
            throw new ReadFailedException(
                "Presence tracking is turned off. An administrator can turn it on under Settings → Home."
            );
        }

        if (presence.People is not { Count: > 0 } people)
        {
            throw new ReadFailedException(
                "No residents are configured. An administrator can add them under Settings → Home."
            );
        }

        return new(people, 0, []);
    }

    [Tool(Tier.Green, Outside = false), Description("Who arrived home and who left in recent days, newest first.")]
    [Examples(
        "when did {name} get home",
        "who came and went today",
        "when did everyone leave the house",
        "arrival history for this week",
        "when did {name} come home",
        "when did {name} leave yesterday",
        "what time did the kids get home"
    )]
    [Headline(
        "{items#arrival or departure/arrivals and departures}.",
        "No arrivals or departures were recorded in that period."
    )]
    [ShowTable("items", "Event: {person} [{?home}came home][{?!home}left] | at")]
    public async Task<Rows<PresenceRow>> GetPresenceHistoryAsync(
        [MaxLength(40)] string? person = null,
        [Range(1, 30)] int days = 7,
        CancellationToken cancellationToken = default
    )
    {
        var people = store.Settings.Presence.People.Select(p => p.Name).ToList();
        var personName = person is null
            ? null
            : people.Find(p => p.Equals(person, StringComparison.OrdinalIgnoreCase))
                ?? throw new ReadFailedException(
                    $"No resident is named {PlainText.Shown(person, 40)}. "
                        + $"Residents: {string.Join(", ", people.DefaultIfEmpty("none"))}."
                );
        var rows = await history.ReadAsync(personName, time.GetUtcNow().AddDays(-days), cancellationToken);
        return new([.. rows.Take(FanOutQuery.MaxRows)], Math.Max(0, rows.Count - FanOutQuery.MaxRows), []);
    }

    [
        Tool(Tier.Green, Outside = false),
        Description("Lists thermostats with their current temperature, target temperature and allowed range.")
    ]
    [Examples(
        "what is the thermostat set to",
        "how warm is it in the house",
        "is the heating on",
        "room temperature in the living room",
        "is the air conditioning running",
        "how warm is it inside",
        "what is the temperature in the house",
        "how cold is it at home"
    )]
    [Headline("{items#thermostat}.", "No thermostats are exposed to Jarvis.")]
    [ShowTable(
        "items",
        "name | Temperature: current??unknown | Set to: {?mode!=off}{target} | mode:words",
        "Notes: {?action=heating,cooling}{action}"
    )]
    public Thermostats GetThermostatStatus()
    {
        RequireOnline();
        return new(homeState.Current.Unit, HomeViewMapper.Thermostats(store.Settings, homeState.Current));
    }

    [
        Tool(Tier.Yellow, Outside = false),
        Description(
            "Sets a thermostat's temperature (in the home's unit), its mode, or both. "
                + "Waits until the thermostat confirms."
        )
    ]
    [Examples(
        "set the thermostat to {number} degrees",
        "turn up the heating",
        "make it cooler in the living room",
        "switch the AC off",
        "put the thermostat in heat mode",
        "lower the temperature in the house"
    )]
    [ReadBack("the device's state in Home Assistant")]
    [Phrase(
        "set {entity} to {temperature}°",
        "set {entity} to {mode}",
        "set the {thermostat} to {temperature}°",
        "set the {thermostat} to {mode}"
    )]
    [Traits(ToolTraits.PublicPlan)]
    public Planned<ThermostatView> SetThermostat(
        [Target(Kind.Entity, Effect = Effect.Changes), Description("name, e.g. living room"), MaxLength(255)]
            string thermostat,
        [Range(-50.0, 150.0)] double? temperature = null,
        [
            Description("e.g. heat or off; get_thermostat_status lists the modes"),
            ExampleValues("heat", "off"),
            MaxLength(30)
        ]
            string? mode = null
    )
    {
        var (exposed, current) = ResolveEntity(thermostat, "climate");
        if (deviceController.ValidateThermostat(exposed.Id, temperature, mode) is { } error)
        {
            throw new WrongStateException(error);
        }

        var unit = homeState.Current.Unit;
        List<Change> changes = [];
        if (mode is not null)
        {
            changes.Add(new("Mode", current.State, mode));
        }

        if (temperature is { } requested)
        {
            changes.Add(new("Temperature", FormatTemperature(current.Climate?.Target), FormatTemperature(requested)));
        }

        var plan = new Plan
        {
            Summary = DescribeThermostatChange(exposed.Name, changes),
            Changes = changes,
            Undo = "restore the previous setting",
            WarningDetails =
                temperature is not null && (mode ?? current.State) is "off"
                    ? ["The thermostat is off and will not heat until it is turned on."]
                    : [],
        };
        return new(plan, (run, cancellationToken) =>
            deviceController.SetThermostatAsync(exposed.Id, temperature, mode, run, cancellationToken)
        );

        string FormatTemperature(double? value) =>
            value is { } knownValue
                ? string.Create(CultureInfo.InvariantCulture, $"{knownValue:0.#} {unit}")
                : "unknown";
    }

    [Tool(Tier.Green, Outside = false), Description("Lists door locks and whether they are locked.")]
    [Examples(
        "are the doors locked",
        "is the front door locked",
        "did I lock the house",
        "state of the smart locks",
        "which door is unlocked",
        "is the {device} locked",
        "did I lock the garage",
        "is the garage unlocked",
        "are all doors secured",
        "is the back door bolted"
    )]
    [Title("Door locks")]
    [Headline("{items#lock}[: {items.state:tally}].", "No locks are exposed to Jarvis.")]
    [ShowTable("items", "name | state | Changed: since")]
    public Rows<LockView> GetLockStatus()
    {
        RequireOnline();
        return new(HomeViewMapper.Locks(store.Settings, homeState.Current), 0, []);
    }

    [
        Tool(Tier.Yellow, Outside = false),
        Description("Locks a door and waits for the lock to confirm. Fails if it does not within 10 seconds.")
    ]
    [Examples("lock the front door", "lock up the house", "secure the back door", "bolt the door")]
    [ReadBack("the device's state in Home Assistant")]
    [Phrase("lock {entity}", "lock the {door}")]
    [Traits(ToolTraits.PublicPlan)]
    [CausesEvents("home.lock")]
    public Planned<LockView> LockDoor(
        [Target(Kind.Entity, Effect = Effect.Changes), Description(DoorDescription), MaxLength(255)] string door
    ) => PlanLockChange(door, shouldLock: true);

    [
        Tool(Tier.Red, Outside = false),
        Description("Unlocks a door and waits for the lock to confirm. Fails if it does not within 10 seconds.")
    ]
    [Examples("unlock the front door", "open the door lock", "let the visitor in", "unbolt the back door")]
    [ReadBack("the device's state in Home Assistant")]
    [Phrase("unlock {entity}", "unlock the {door}")]
    [Traits(ToolTraits.PublicPlan)]
    [CausesEvents("home.lock")]
    public Planned<LockView> UnlockDoor(
        [Target(Kind.Entity, Effect = Effect.Changes), Description(DoorDescription), MaxLength(255)] string door
    ) => PlanLockChange(door, shouldLock: false);

    [
        Tool(Tier.Green),
        Description(
            "State and attributes of one exposed Home Assistant entity. "
                + "Without a name, lists all exposed entities and their states."
        )
    ]
    [Examples(
        "is the kitchen light on",
        "what does the humidity sensor read",
        "list my Home Assistant devices",
        "state of the washing machine",
        "is the window open",
        "how much power is the smart plug drawing",
        "is the {device} on",
        "is the {device} off",
        "is the {device} open or closed",
        "did I leave the {device} on",
        "what is the temperature {device}",
        "how warm is it in the {device}",
        "state of the {device}",
        "are the lights on"
    )]
    [Title("Smart home device")]
    [Headline(
        "{?state=unavailable,unknown}{name} is in an unknown state.",
        "{name}: {state:raw} {attributes.unit_of_measurement}.",
        "{name}: {state}.",
        Each = "items"
    )]
    public async Task<Rows<EntityDetail>> GetEntityStateAsync(
        [Description("entity ID or name"), MaxLength(255)] string? entity = null,
        CancellationToken cancellationToken = default
    )
    {
        RequireOnline();
        if (entity is null)
        {
            return new(
                [
                    .. from exposed in store.Settings.Entities
                    let live = homeState.Current.Entities.GetValueOrDefault(exposed.Id)
                    select new EntityDetail(
                        exposed.Id,
                        exposed.Name,
                        live?.State ?? "unavailable",
                        live?.Unit is { } unit ? new Dictionary<string, string> { ["unit_of_measurement"] = unit } : []
                    ),
                ],
                0,
                []
            );
        }

        if (EntityNameMatcher.Find(store.Settings.Entities, entity) is not [var match])
        {
            throw new ReadFailedException(
                $"{PlainText.Shown(entity, 60)} does not match exactly one exposed entity. Exposed entities: "
                    + $"{string.Join(", ", store.Settings.Entities.Select(e => e.Name))}."
            );
        }

        var state = await deviceController.GetRawStateAsync(match.Id, cancellationToken);
        var attributes =
            state.TryGetProperty("attributes", out var attributesElement)
            && attributesElement.ValueKind is JsonValueKind.Object
                ? attributesElement
                    .EnumerateObject()
                    .Take(MaxAttributes)
                    .ToDictionary(a => a.Name, a => a.Value.ToString())
                : new Dictionary<string, string>();
        return new(
            [
                new(
                    match.Id,
                    match.Name,
                    state.TryGetProperty("state", out var current) ? current.ToString() : "unknown",
                    attributes
                ),
            ],
            0,
            []
        );
    }

    [
        Tool(Tier.Red, Outside = false),
        Description(
            "Calls a Home Assistant service on one entity, such as turn_on for a light, and returns its "
                + "new state. The domain must be allowed. Locks and thermostats have their own tools."
        )
    ]
    [Examples(
        "turn on the living room light",
        "switch off the smart plug",
        "dim the kitchen lights to {number} percent",
        "close the blinds",
        "activate the movie scene in Home Assistant",
        "toggle the fan",
        "open the garage door"
    )]
    [ReadBack("the device's state in Home Assistant")]
    [Title("Control a smart home device")]
    [Phrase(
        "{own}{service=turn_on}turn the {entity:text} on",
        "{own}{service=turn_off}turn the {entity:text} off",
        "{own}{service=open_cover}open the {entity:text}",
        "{own}{service=close_cover}close the {entity:text}",
        "{own}call {service} on {entity:text}",
        "control {entity}"
    )]
    [OfferedTo(Audiences.Runbook)]
    public Planned<HomeEntityView> CallHomeService(
        [Target(Kind.Entity, Effect = Effect.Changes), Description("entity ID or name"), MaxLength(255)] string entity,
        [Description("without the domain, e.g. turn_on"), ExampleValues("turn_on"), Length(1, 64)] string service,
        [MaxLength(16)] ServiceField[]? fields = null
    )
    {
        fields ??= [];
        var (exposed, current) = ResolveEntity(entity, null);
        if (ValidateServiceCall(exposed.Id, service, fields) is { } reason)
        {
            throw new WrongStateException(reason);
        }

        var data = new JsonObject();
        foreach (var field in fields)
        {
            data[field.Name] = ParseFieldValue(field.Value);
        }

        var plan = new Plan
        {
            Summary = DescribeServiceCall(exposed, current, service),
            Changes = [.. fields.Select(field => new Change(field.Name, null, field.Value))],
        };
        return new(plan, (run, cancellationToken) =>
            deviceController.CallServiceAsync(exposed.Id, service, data, run, cancellationToken)
        );
    }

    [
        Tool(Tier.Green, Outside = false),
        Description(
            "Lists the network devices in a node's neighbor (ARP) table, by address. "
                + "Sends no probes, so idle devices are missing."
        )
    ]
    [Examples(
        "what devices are on my network",
        "scan the LAN",
        "show the ARP table of {node}",
        "who is connected to the network",
        "list the neighbors and their MAC addresses",
        "which IP addresses are in use",
        "is there an unknown device on the LAN",
        "which addresses are free on the network",
        "are there any IP conflicts"
    )]
    [Title("Network devices")]
    [Headline("{items#device} on the network.", "No devices found on the network.")]
    [ShowTable("items", "address | MAC address: mac | interface | Responds: answers | person")]
    public async Task<Rows<DeviceRow>> ScanNetworkDevicesAsync(
        NodeName node,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var shell = shellService.GetShell(node, cluster);
        var result = await shellService.RunCheckedAsync(shell, PhoneScanner.NeighborTableCommand, cancellationToken);
        var people = store
            .Settings.Presence.People.Where(p => p.Phone is not null)
            .ToLookup(p => p.Phone!, p => p.Name);
        var rows = PhoneScanner
            .ParseNeighbors(result.Output)
            .Select(n => new DeviceRow(n.Address, n.Mac, n.Interface, n.Answers, people[n.Address].FirstOrDefault()))
            .OrderBy(r => r.Address, StringComparer.Ordinal)
            .ToList();
        return new([.. rows.Take(FanOutQuery.MaxRows)], Math.Max(0, rows.Count - FanOutQuery.MaxRows), []);
    }

    internal static string DescribeThermostatChange(string name, IEnumerable<Change> changes) =>
        $"Set {name} to {string.Join(" at ", changes.Select(c => c.After))}.";

    private Planned<LockView> PlanLockChange(string door, bool shouldLock)
    {
        var (exposed, current) = ResolveEntity(door, "lock");
        var targetState = shouldLock ? "locked" : "unlocked";
        if (current.State == targetState)
        {
            throw StateErrors.AlreadyDone($"{exposed.Name} is already {targetState}.");
        }

        var plan = new Plan
        {
            Summary = $"{(shouldLock ? "Lock" : "Unlock")} {exposed.Name}.",
            Changes = [new(exposed.Name, current.State, targetState)],
            WarningDetails = shouldLock ? [] : ["Anyone at the door will be able to enter."],
            Duration = "a few seconds",
            Undo = shouldLock ? "unlock it" : "lock it",
        };
        return new(plan, (run, cancellationToken) =>
            deviceController.SetLockAsync(exposed.Id, shouldLock, run, cancellationToken)
        );
    }

    private static string DescribeServiceCall(ExposedEntity exposed, HomeEntity current, string service)
    {
        // A scene's state is only the time of its last activation, so the plan omits it.
        if (exposed.Domain is "scene" && service is "turn_on")
        {
            return $"Activate the scene {exposed.Name} and set all of its devices.";
        }

        var action = service switch
        {
            "turn_on" => "Turn on",
            "turn_off" => "Turn off",
            "open_cover" => "Open",
            "close_cover" => "Close",
            _ => $"Call the Home Assistant service {exposed.Domain}.{service} on",
        };
        return $"{action} {exposed.Name} (currently {PlainText.Shown(current.State, 60)}).";
    }

    private (ExposedEntity Exposed, HomeEntity Current) ResolveEntity(string text, string? domain)
    {
        if (EntityNameMatcher.Find(store.Settings.Entities, text) is not [var match])
        {
            throw new WrongStateException($"{PlainText.Shown(text, 60)} does not match exactly one exposed entity.");
        }

        if (domain is not null && match.Domain != domain)
        {
            throw new WrongStateException($"{match.Name} is not a {(domain is "lock" ? "lock" : "thermostat")}.");
        }

        try
        {
            return deviceController.Get(match.Id);
        }
        catch (HomeException e)
        {
            throw new WrongStateException(e.Message);
        }
    }

    private string? ValidateServiceCall(string id, string service, IReadOnlyList<ServiceField> fields)
    {
        var domain = id.Split('.')[0];
        if (
            fields.FirstOrDefault(f => TargetFields.Contains(f.Name.Trim(), StringComparer.OrdinalIgnoreCase)) is
            { } target
        )
        {
            return $"The field {target.Name.Trim()} is not allowed: a service call can target only the named entity.";
        }

        // Some services take other entities as a field value, such as the media players to join.
        if (
            fields
                .SelectMany(f => f.Value.ToLowerInvariant().Split([',', ' ']))
                .FirstOrDefault(v =>
                    homeState.Current.Entities.ContainsKey(v) && store.Settings.Entities.All(e => e.Id != v)
                ) is
            { } other
        )
        {
            return $"{other} is not exposed. An administrator can expose it under Settings → Home.";
        }

        if (!store.Settings.Domains.Contains(domain, StringComparer.Ordinal))
        {
            return $"Services in the {domain} domain are not allowed. Allowed domains: "
                + $"{string.Join(", ", store.Settings.Domains)}.";
        }

        return service.All(c => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c) || c is '_')
            ? null
            : "A service name may contain only lowercase letters, digits and underscores, such as turn_on.";
    }

    private static JsonNode? ParseFieldValue(string text)
    {
        if (double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number))
        {
            return number;
        }

        if (bool.TryParse(text, out var boolean))
        {
            return boolean;
        }

        return text;
    }

    private void RequireOnline()
    {
        var link = homeState.Current.Link;
        if (link.State is HomeLink.None)
        {
            throw new ReadFailedException(HomeException.NotSetUpMessage);
        }

        if (link.State is not HomeLink.Online)
        {
            throw new ReadFailedException(
                $"The smart home state is unavailable: {link.Reason ?? "Connecting to Home Assistant."}"
            );
        }
    }
}

public sealed record Thermostats(string Unit, IReadOnlyList<ThermostatView> Items);

/// <summary>A data field of a Home Assistant service call, other than its target entity.</summary>
public sealed record ServiceField([MaxLength(64)] string Name, [MaxLength(500)] string Value);

public sealed record EntityDetail(string Id, string Name, string State, IReadOnlyDictionary<string, string> Attributes);

/// <summary>A network device. <c>Person</c> is set if the device is a resident's phone.</summary>
public sealed record DeviceRow(string Address, string? Mac, string Interface, bool Answers, string? Person);
