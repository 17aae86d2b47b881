using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Safety;
using Jarvis.Server.SmartHome;

namespace Jarvis.Server.Tools;

/// <summary>The house by Home Assistant: what an administrator has exposed, and nothing else.</summary>
internal sealed class HomeTools(
    House house,
    HomeStore store,
    Hands hands,
    PresenceWatch presence,
    PresenceStore history,
    Shells shells,
    TimeProvider time
)
{
    private const int MostAttributes = 60;
    private const string Doors = "its name, as front door";

    /// <summary>By these a service reaches more than the one thing that the gate has judged.</summary>
    private static readonly string[] Targets = ["entity_id", "area_id", "device_id", "floor_id", "label_id", "target"];

    [
        Tool(Tier.Green, Outside = false),
        Description(
            "Who is at home and who is not, since when. Without a state it is not known where somebody is, and why."
        )
    ]
    public Rows<PersonView> GetWhoIsHome() =>
        !store.Settings.Presence.On
            ? throw new ReadFailedException(
                "It is not noted who is at home; an administrator switches that on under Settings → Home."
            )
        : presence.People is { Count: > 0 } people ? new(people, 0, [])
        : throw new ReadFailedException(
            "It is not set up who lives here; an administrator does that under Settings → Home."
        );

    [Tool(Tier.Green, Outside = false), Description("Who came home and who left in the last days, the newest first.")]
    public async Task<Rows<PresenceRow>> GetPresenceHistoryAsync(
        [MaxLength(40)] string? person = null,
        [Range(1, 30)] int days = 7,
        CancellationToken cancellationToken = default
    )
    {
        var people = store.Settings.Presence.People.Select(p => p.Name).ToList();
        var known = person is null
            ? null
            : people.Find(p => p.Equals(person, StringComparison.OrdinalIgnoreCase))
                ?? throw new ReadFailedException(
                    $"Nobody here is called {PlainText.Shown(person, 40)}; there are {string.Join(", ", people)}."
                );
        var rows = await history.ReadAsync(known, time.GetUtcNow().AddDays(-days), cancellationToken);
        return new([.. rows.Take(Everywhere.MostRows)], Math.Max(0, rows.Count - Everywhere.MostRows), []);
    }

    [
        Tool(Tier.Green, Outside = false),
        Description(
            "The thermostats: how warm it is there, what they are set to, and within which bounds they may be set."
        )
    ]
    public Thermostats GetThermostatStatus()
    {
        Online();
        return new(house.Now.Unit, Views.Thermostats(store.Settings, house.Now));
    }

    [
        Tool(Tier.Yellow, Outside = false, Plan = nameof(PlanSetThermostat)),
        Description(
            "Sets a thermostat: its temperature in the unit of the house, its mode, or both. Waits until it says so itself."
        )
    ]
    public Task<ThermostatView> SetThermostatAsync(
        [Target(Kind.Entity, Effect = Effect.Changes), Description("its name, as living room"), MaxLength(255)]
            string thermostat,
        ToolRun run,
        [Range(-50.0, 150.0)] double? temperature = null,
        [Description("as heat or off; get_thermostat_status lists its modes"), MaxLength(30)] string? mode = null,
        CancellationToken cancellationToken = default
    ) => hands.SetAsync(IdOf(run), temperature, mode, cancellationToken);

    [Tool(Tier.Green, Outside = false), Description("The doors that have a lock, and whether they are locked.")]
    public Rows<LockView> GetLockStatus()
    {
        Online();
        return new(Views.Locks(store.Settings, house.Now), 0, []);
    }

    [
        Tool(Tier.Yellow, Outside = false, Plan = nameof(PlanLockDoor)),
        Description(
            "Locks a door, and waits until its bolt has moved: one that does not move within 10 seconds has failed."
        )
    ]
    public Task<LockView> LockDoorAsync(
        [Target(Kind.Entity, Effect = Effect.Changes), Description(Doors), MaxLength(255)] string door,
        ToolRun run,
        CancellationToken cancellationToken = default
    ) => hands.TurnAsync(IdOf(run), locks: true, cancellationToken);

    [
        Tool(Tier.Red, Outside = false, Plan = nameof(PlanUnlockDoor)),
        Description(
            "Unlocks a door, and waits until its bolt has moved: one that does not move within 10 seconds has failed."
        )
    ]
    public Task<LockView> UnlockDoorAsync(
        [Target(Kind.Entity, Effect = Effect.Changes), Description(Doors), MaxLength(255)] string door,
        ToolRun run,
        CancellationToken cancellationToken = default
    ) => hands.TurnAsync(IdOf(run), locks: false, cancellationToken);

    [
        Tool(Tier.Green, Outside = true),
        Description(
            "All that Home Assistant says of one thing that is exposed; without a name, all such things and their states."
        )
    ]
    public async Task<Rows<ThingDetail>> GetEntityStateAsync(
        [Description("its id or name"), MaxLength(255)] string? entity = null,
        CancellationToken cancellationToken = default
    )
    {
        Online();
        if (entity is null)
        {
            return new(
                [
                    .. store.Settings.Entities.Select(e => new ThingDetail(
                        e.Id,
                        e.Name,
                        house.Now.Entities.GetValueOrDefault(e.Id)?.State ?? "unavailable",
                        new Dictionary<string, string>()
                    )),
                ],
                0,
                []
            );
        }

        if (Naming.Find(store.Settings.Entities, entity) is not [var one])
        {
            throw new ReadFailedException(
                $"{PlainText.Shown(entity, 60)} is not one thing that is exposed; there are {string.Join(", ", store.Settings.Entities.Select(e => e.Name))}."
            );
        }

        var state = await hands.ReadAsync(one.Id, cancellationToken);
        var attributes =
            state.TryGetProperty("attributes", out var given) && given.ValueKind is JsonValueKind.Object
                ? given.EnumerateObject().Take(MostAttributes).ToDictionary(a => a.Name, a => a.Value.ToString())
                : new Dictionary<string, string>();
        return new(
            [
                new(
                    one.Id,
                    one.Name,
                    state.TryGetProperty("state", out var now) ? now.ToString() : "unknown",
                    attributes
                ),
            ],
            0,
            []
        );
    }

    [
        Tool(Tier.Red, Outside = false, Plan = nameof(PlanCallHomeService)),
        Description(
            "Calls a service of Home Assistant for one thing, as turn_on for a light, and tells its state afterwards. Domains have to be allowed; locks and thermostats have tools of their own."
        )
    ]
    public Task<ThingView> CallHomeServiceAsync(
        [Target(Kind.Entity, Effect = Effect.Changes), Description("its id or name"), MaxLength(255)] string entity,
        [Description("without its domain, as turn_on"), Length(1, 64)] string service,
        ToolRun run,
        [MaxLength(16)] IReadOnlyList<ServiceField>? fields = null,
        CancellationToken cancellationToken = default
    )
    {
        var id = IdOf(run);
        if (WhyNot(id, service, fields ?? []) is { } why)
        {
            throw new WrongStateException(why);
        }

        var data = new JsonObject();
        foreach (var field in fields ?? [])
        {
            data[field.Name] = ValueOf(field.Value);
        }

        return hands.CallAsync(id, service, data, cancellationToken);
    }

    [
        Tool(Tier.Green, Outside = false),
        Description(
            "Devices that a node has lately spoken with in its network, by address. It asks nobody: what is silent is not in it."
        )
    ]
    public async Task<Rows<DeviceRow>> ScanNetworkDevicesAsync(
        NodeName node,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var shell = shells.Of(node, cluster);
        var said = await shells.DoAsync(shell, Phones.Neighbours, cancellationToken);
        var people = store
            .Settings.Presence.People.Where(p => p.Phone is not null)
            .ToLookup(p => p.Phone!, p => p.Name);
        var rows = Phones
            .Read(said.Output)
            .Select(n => new DeviceRow(n.Address, n.Mac, n.Interface, n.Answers, people[n.Address].FirstOrDefault()))
            .OrderBy(r => r.Address, StringComparer.Ordinal)
            .ToList();
        return new([.. rows.Take(Everywhere.MostRows)], Math.Max(0, rows.Count - Everywhere.MostRows), []);
    }

    private Plan PlanSetThermostat(string thermostat, double? temperature, string? mode)
    {
        var (exposed, now) = Get(thermostat, "climate");
        if (hands.Mistake(exposed.Id, temperature, mode) is { } mistake)
        {
            throw new WrongStateException(mistake);
        }

        var unit = house.Now.Unit;
        List<Change> changes = [];
        if (mode is not null)
        {
            changes.Add(new("mode", now.State, mode));
        }

        if (temperature is { } wanted)
        {
            changes.Add(new("temperature", Degrees(now.Climate?.Target), Degrees(wanted)));
        }

        return new()
        {
            Summary = $"{exposed.Name} is set to {(temperature is { } to ? Degrees(to) : mode)}.",
            Changes = changes,
            Undo = "set it back",
            Warnings =
                temperature is not null && (mode ?? now.State) is "off"
                    ? ["It is switched off, and heats only once it is switched on."]
                    : [],
        };

        string Degrees(double? value) =>
            value is { } known
                ? string.Create(System.Globalization.CultureInfo.InvariantCulture, $"{known:0.#} {unit}")
                : "unknown";
    }

    private Plan PlanLockDoor(string door) => PlanTurn(door, "locked", [], "unlock it");

    private Plan PlanUnlockDoor(string door) =>
        PlanTurn(door, "unlocked", ["Whoever stands before it can come in."], "lock it");

    private Plan PlanTurn(string door, string wanted, IReadOnlyList<string> warnings, string undo)
    {
        var (exposed, now) = Get(door, "lock");
        return now.State == wanted
            ? throw new WrongStateException($"{exposed.Name} is {wanted} already.")
            : new()
            {
                Summary = $"{exposed.Name} is {wanted}.",
                Changes = [new(exposed.Name, now.State, wanted)],
                Warnings = warnings,
                Duration = "some seconds",
                Undo = undo,
            };
    }

    private Plan PlanCallHomeService(string entity, string service, IReadOnlyList<ServiceField>? fields)
    {
        var (exposed, now) = Get(entity, null);
        if (WhyNot(exposed.Id, service, fields ?? []) is { } why)
        {
            throw new WrongStateException(why);
        }

        // How a scene is says only when it was begun last.
        if (exposed.Domain is "scene" && service is "turn_on")
        {
            return new()
            {
                Summary = $"The scene {exposed.Name} begins: all that belongs to it is set.",
                Changes = [.. (fields ?? []).Select(f => new Change(f.Name, null, f.Value))],
            };
        }

        var done = service switch
        {
            "turn_on" => "turned on",
            "turn_off" => "turned off",
            "open_cover" => "opened",
            "close_cover" => "closed",
            _ => null,
        };
        return new()
        {
            Summary =
                $"{(done is null ? $"Home Assistant does {exposed.Domain}.{service} for {exposed.Name}" : $"{exposed.Name} is {done}")}. It is {PlainText.Shown(now.State, 60)} now.",
            Changes = [.. (fields ?? []).Select(f => new Change(f.Name, null, f.Value))],
        };
    }

    private (ExposedEntity Exposed, HomeEntity Now) Get(string text, string? domain)
    {
        if (Naming.Find(store.Settings.Entities, text) is not [var one])
        {
            throw new WrongStateException($"{PlainText.Shown(text, 60)} is not one thing that is exposed.");
        }

        if (domain is not null && one.Domain != domain)
        {
            throw new WrongStateException($"{one.Name} is no {(domain is "lock" ? "lock" : "thermostat")}.");
        }

        try
        {
            return hands.Get(one.Id);
        }
        catch (HomeException e)
        {
            throw new WrongStateException(e.Message);
        }
    }

    private string? WhyNot(string id, string service, IReadOnlyList<ServiceField> fields)
    {
        var domain = id.Split('.')[0];
        if (fields.FirstOrDefault(f => Targets.Contains(f.Name.Trim(), StringComparer.OrdinalIgnoreCase)) is { } target)
        {
            return $"A service is called for the one thing that is named, and takes no {target.Name.Trim()} beside it.";
        }

        // Some take further things as a value, as players that are to join.
        if (
            fields
                .SelectMany(f => f.Value.ToLowerInvariant().Split([',', ' ']))
                .FirstOrDefault(v =>
                    house.Now.Entities.ContainsKey(v) && store.Settings.Entities.All(e => e.Id != v)
                ) is
            { } other
        )
        {
            return $"{other} is not exposed; an administrator does that under Settings → Home.";
        }

        return !store.Settings.Domains.Contains(domain, StringComparer.Ordinal)
                ? $"Services of {domain} are not called from here; an administrator allows {string.Join(", ", store.Settings.Domains)}."
            : service.All(c => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c) || c is '_') ? null
            : "A service is called in small letters and _, as turn_on.";
    }

    private static JsonNode? ValueOf(string text) =>
        double.TryParse(
            text,
            System.Globalization.NumberStyles.Float,
            System.Globalization.CultureInfo.InvariantCulture,
            out var number
        )
            ? number
        : bool.TryParse(text, out var truth) ? truth
        : text;

    private static string IdOf(ToolRun run) =>
        run.Targets.Single(t => t.State.Target.Kind is Kind.Entity).State.Target.Id;

    private void Online()
    {
        var link = house.Now.Link;
        if (link.State is HomeLink.None)
        {
            throw new ReadFailedException(
                "No Home Assistant is set up; an administrator does that under Settings → Home."
            );
        }

        if (link.State is not HomeLink.Online)
        {
            throw new ReadFailedException(
                $"How the house is now is not known: {link.Why ?? "Home Assistant is being asked."}"
            );
        }
    }
}

public sealed record Thermostats(string Unit, IReadOnlyList<ThermostatView> Items);

/// <summary>What a service takes beside the thing that it is for.</summary>
public sealed record ServiceField([MaxLength(64)] string Name, [MaxLength(500)] string Value);

public sealed record ThingDetail(string Id, string Name, string State, IReadOnlyDictionary<string, string> Attributes);

/// <summary>A device in the network; the person is whose phone it is.</summary>
public sealed record DeviceRow(string Address, string? Mac, string Interface, bool Answers, string? Person);
