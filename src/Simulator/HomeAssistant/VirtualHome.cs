using System.Globalization;
using System.Text.Json.Nodes;

namespace Jarvis.Simulator.HomeAssistant;

/// <summary>The service does not exist, or its data is invalid.</summary>
internal sealed class InvalidServiceCallException(string message) : Exception(message);

/// <summary>
/// A small simulated home driven by a clock: rooms heat and cool, locks take time to move, and people come and go.
/// </summary>
internal sealed class VirtualHome : IDisposable
{
    private const double HeatingDegreesPerHour = 3;
    private const double CoolingDegreesPerHour = 0.6;
    private static readonly TimeSpan TickInterval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan LockTransitionTime = TimeSpan.FromSeconds(1.5);
    private static readonly TimeSpan CoverTransitionTime = TimeSpan.FromSeconds(6);
    private readonly Lock gate = new();
    private readonly SortedDictionary<string, VirtualEntity> entities = new(StringComparer.Ordinal);
    private readonly Dictionary<string, (DateTimeOffset At, string State)> transitions = new(StringComparer.Ordinal);
    private readonly HashSet<string> ignoringCommands = new(StringComparer.Ordinal);
    private readonly HashSet<string> requiringCode = [];
    private readonly HashSet<string> manuallySet = new(StringComparer.Ordinal);
    private readonly Dictionary<string, double> temperatures = new(StringComparer.Ordinal);
    private readonly TimeProvider clock;
    private readonly ulong key;
    private readonly ITimer timer;
    private DateTimeOffset lastUpdate;
    private long contextCount;

    public VirtualHome(TimeProvider clock, int seed, int sensors)
    {
        this.clock = clock;
        key = Noise.Key(seed, "house");
        lastUpdate = clock.GetUtcNow();
        foreach (var (id, state, attributes) in InitialEntities.Create(sensors))
        {
            entities[id] = new(id, state, attributes, lastUpdate, lastUpdate, NewContext());
        }

        AdvanceTo(lastUpdate);
        timer = clock.CreateTimer(_ => Tick(), null, TickInterval, TickInterval);
    }

    /// <summary>Raised in order for each change, with the entity's old and new state.</summary>
    public event Action<VirtualEntity, VirtualEntity>? Changed;

    public IReadOnlyList<VirtualEntity> All()
    {
        lock (gate)
        {
            return [.. entities.Values];
        }
    }

    public VirtualEntity? Find(string id)
    {
        lock (gate)
        {
            return entities.GetValueOrDefault(id);
        }
    }

    /// <summary>Simulates a manual change, such as turning a key or leaving the home.</summary>
    public void SetState(string id, string state)
    {
        lock (gate)
        {
            manuallySet.Add(id);
            transitions.Remove(id);
            UpdateEntity(entities[id], state);
        }
    }

    /// <summary>Makes the entity accept service calls without changing its state.</summary>
    public void IgnoreCommands(string id)
    {
        lock (gate)
        {
            ignoringCommands.Add(id);
        }
    }

    /// <summary>Makes a lock reject calls that have no code.</summary>
    public void RequireCode(string id)
    {
        lock (gate)
        {
            requiringCode.Add(id);
        }
    }

    /// <exception cref="ServiceValidationException">A lock needs a code.</exception>
    /// <exception cref="InvalidServiceCallException">The service does not exist, or its data is invalid.</exception>
    public IReadOnlyList<VirtualEntity> CallService(string domain, string service, JsonObject data)
    {
        lock (gate)
        {
            var entityIds = ParseIds(data["entity_id"])
                .Concat(
                    InitialEntities.Groups.Where(g => ParseIds(data[g.Key]).Contains(g.Id)).SelectMany(g => g.Entities)
                )
                .Distinct();
            var targets = entityIds
                .Where(id => entities.TryGetValue(id, out var candidate) && candidate.Domain == domain)
                .Select(id => entities[id])
                .ToList();
            if (data["code"] is null && targets.Find(e => requiringCode.Contains(e.Id)) is { } lockWithCode)
            {
                throw new ServiceValidationException($"{lockWithCode.Id} needs a code");
            }

            foreach (var entity in targets.Where(e => !ignoringCommands.Contains(e.Id)))
            {
                Execute(entity, domain, service, data);
            }

            return [.. targets.Select(e => entities[e.Id]).Where(e => !targets.Contains(e))];
        }
    }

    public void Dispose() => timer.Dispose();

    private static IEnumerable<string> ParseIds(JsonNode? value) =>
        value switch
        {
            JsonArray array => array.Select(item => item!.GetValue<string>()),
            JsonValue item => item.GetValue<string>().Split(',', StringSplitOptions.TrimEntries),
            _ => [],
        };

    private void Execute(VirtualEntity entity, string domain, string service, JsonObject data)
    {
        switch (domain, service)
        {
            case ("lock", "lock" or "unlock"):
                var finalState = service == "lock" ? "locked" : "unlocked";
                if (entity.State == finalState)
                {
                    break;
                }
                transitions[entity.Id] = (clock.GetUtcNow() + LockTransitionTime, finalState);
                UpdateEntity(entity, service == "lock" ? "locking" : "unlocking");
                break;
            case ("climate", "set_temperature"):
                if (data["temperature"] is not JsonValue value || !value.TryGetValue<double>(out var temperature))
                {
                    throw new InvalidServiceCallException(
                        "must contain at least one of temperature, target_temp_high, target_temp_low."
                    );
                }
                if (temperature < entity.GetNumber("min_temp") || temperature > entity.GetNumber("max_temp"))
                {
                    throw new InvalidServiceCallException("Provided temperature is not valid.");
                }
                SetClimate(entity, data["hvac_mode"]?.GetValue<string>() ?? entity.State, temperature);
                break;
            case ("climate", "set_hvac_mode"):
                var mode = data["hvac_mode"]?.GetValue<string>();
                if (mode is not ("heat" or "off"))
                {
                    throw new InvalidServiceCallException("HVAC mode is not valid. Valid HVAC modes are: heat, off.");
                }
                SetClimate(entity, mode, entity.GetNumber("temperature"));
                break;
            case ("light" or "switch", "turn_on" or "turn_off" or "toggle"):
                UpdateEntity(
                    entity,
                    service switch
                    {
                        "turn_on" => "on",
                        "turn_off" => "off",
                        _ => entity.State == "on" ? "off" : "on",
                    }
                );
                break;
            case ("cover", "open_cover" or "close_cover"):
                MoveCover(entity, service == "open_cover" ? "open" : "closed");
                break;
            case ("scene", "turn_on"):
                UpdateEntity(entity, VirtualEntity.FormatTimestamp(clock.GetUtcNow()));
                foreach (
                    var (_, id, state) in InitialEntities.Scenes.Where(s =>
                        s.Scene == entity.Id && !ignoringCommands.Contains(s.Entity)
                    )
                )
                {
                    if (entities[id].Domain == "cover")
                    {
                        MoveCover(entities[id], state);
                    }
                    else
                    {
                        UpdateEntity(entities[id], state);
                    }
                }
                break;
            default:
                throw new InvalidServiceCallException($"Action {domain}.{service} not found.");
        }
    }

    private void MoveCover(VirtualEntity cover, string finalState)
    {
        if (cover.State == finalState)
        {
            return;
        }

        transitions[cover.Id] = (clock.GetUtcNow() + CoverTransitionTime, finalState);
        UpdateEntity(cover, finalState == "open" ? "opening" : "closing");
    }

    private void SetClimate(VirtualEntity entity, string mode, double target)
    {
        var current = temperatures.GetValueOrDefault(entity.Id, entity.GetNumber("current_temperature"));
        var attributes = (JsonObject)entity.Attributes.DeepClone();
        attributes["temperature"] = target;
        attributes["current_temperature"] = Math.Round(current, 1);
        attributes["hvac_action"] = GetHvacAction(mode, current < target);
        UpdateEntity(entity, mode, attributes);
    }

    private static string GetHvacAction(string mode, bool isHeating)
    {
        if (mode == "off")
        {
            return "off";
        }

        return isHeating ? "heating" : "idle";
    }

    private void UpdateEntity(VirtualEntity before, string state, JsonObject? attributes = null)
    {
        if (state == before.State && (attributes is null || JsonNode.DeepEquals(attributes, before.Attributes)))
        {
            return;
        }

        var now = clock.GetUtcNow();
        var after = new VirtualEntity(
            before.Id,
            state,
            attributes ?? before.Attributes,
            state == before.State ? before.ChangedAt : now,
            now,
            NewContext()
        );
        entities[before.Id] = after;
        Changed?.Invoke(before, after);
    }

    private void Tick()
    {
        lock (gate)
        {
            AdvanceTo(clock.GetUtcNow());
        }
    }

    private void AdvanceTo(DateTimeOffset now)
    {
        var hours = Math.Max(0, (now - lastUpdate).TotalHours);
        lastUpdate = now;
        foreach (var (id, (at, state)) in transitions.Where(m => m.Value.At <= now).ToList())
        {
            transitions.Remove(id);
            var attributes = (JsonObject)entities[id].Attributes.DeepClone();
            if (attributes.ContainsKey("current_position"))
            {
                attributes["current_position"] = state == "open" ? 100 : 0;
            }

            UpdateEntity(entities[id], state, attributes);
        }

        foreach (var room in entities.Values.Where(e => e.Domain == "climate").ToList())
        {
            var current = temperatures.GetValueOrDefault(room.Id, room.GetNumber("current_temperature"));
            var target = room.GetNumber("temperature");
            temperatures[room.Id] =
                room.GetString("hvac_action") == "heating"
                    ? Math.Min(target, current + (HeatingDegreesPerHour * hours))
                    : Math.Max(12, current - (CoolingDegreesPerHour * hours));
            // Heating restarts once the temperature is half a degree below the target.
            var isHeating =
                room.State == "heat"
                && (
                    temperatures[room.Id] < target - 0.5
                    || room.GetString("hvac_action") == "heating" && temperatures[room.Id] < target
                );
            var attributes = (JsonObject)room.Attributes.DeepClone();
            attributes["current_temperature"] = Math.Round(temperatures[room.Id], 1);
            attributes["hvac_action"] = GetHvacAction(room.State, isHeating);
            UpdateEntity(room, room.State, attributes);
        }

        UpdateEntity(
            entities["sensor.outdoor_temperature"],
            Math.Round(8 + (6 * Noise.Smooth(key, now.ToUnixTimeSeconds(), 6 * 3600)), 1)
                .ToString("0.0", CultureInfo.InvariantCulture)
        );
        foreach (var (id, _) in InitialEntities.People.Where(p => !manuallySet.Contains(p.Id)))
        {
            UpdateEntity(entities[id], IsHome(id, now) ? "home" : "not_home");
        }
    }

    /// <summary>On working days people are away from some time in the morning to some time in the afternoon.</summary>
    private bool IsHome(string person, DateTimeOffset now)
    {
        var personKey = Noise.Hash(key ^ Noise.Key(0, person));
        var day = now.UtcDateTime.Date.Ticks / TimeSpan.TicksPerDay;
        var leaves = 7.5 + (2 * Noise.Unit(personKey, day));
        var returns = 15.5 + (3 * Noise.Unit(personKey, day + 100_000));
        return now.DayOfWeek is DayOfWeek.Saturday or DayOfWeek.Sunday
            || now.TimeOfDay.TotalHours < leaves
            || now.TimeOfDay.TotalHours >= returns;
    }

    private string NewContext() =>
        Noise.Hash(key ^ (ulong)++contextCount).ToString("x32", CultureInfo.InvariantCulture);
}

/// <summary>A well-formed service call that the entity rejects before it acts.</summary>
internal sealed class ServiceValidationException(string message) : Exception(message);
