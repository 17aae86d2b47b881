using Jarvis.Server.Cluster;

namespace Jarvis.Server.Agent.Understanding;

/// <summary>What is asked of lights, switches, blinds and sensors: how they are, and to turn them on or off.</summary>
internal static class Appliances
{
    private static readonly string[] Verbs = ["turn", "switch", "put", "open", "close", "shut", "raise", "lower"];
    private static readonly string[] VerbsOfScenes = [.. Verbs, "activate", "start", "begin", "run"];

    /// <summary>Null when it is about something else.</summary>
    public static Understood? Of(Said said, HouseNames house, IReadOnlyList<ClusterView> clusters)
    {
        if (said.TooLong)
        {
            return null;
        }

        if (HouseNames.In(said, house.Things, clusters) is { } named)
        {
            return OfThing(said, named.Thing, named.Words);
        }

        if (!said.Has("light", "lights", "lamp", "lamps") || !said.Has("on", "off"))
        {
            return null;
        }

        var lights = house.Things.Where(t => t.Domain is "light").ToList();
        if (said.Begins("is", "are", "did") && lights.Count > 0)
        {
            return new Understood.Calls(
                [.. lights.Take(8).Select(l => new Wanted("get_entity_state", new() { ["entity"] = l.Name }))],
                Topic.Home,
                true
            );
        }

        return !said.Has(Verbs)
            ? null
            : new Understood.Missing(
                lights.Count == 0
                    ? "There is no light that I may use; an administrator exposes some under Settings → Home."
                    : $"Which light? There {(lights.Count == 1 ? "is" : "are")} {Told.List(lights.Select(l => l.Name))}."
            );
    }

    private static Understood? OfThing(Said said, HouseThing thing, Mention words)
    {
        if (thing.Domain is "lock")
        {
            return null;
        }

        var rest = said.Without([words]);
        var verbs = thing.Domain is "scene" ? VerbsOfScenes : Verbs;
        if (Service(thing.Domain, rest) is { } service)
        {
            // "Porch light off" wants it as much as "turn the porch light off".
            var wish =
                !said.Asks && words.At == 0 && said.Words.Count == words.Length + 1 ? Wish.Request
                : rest.Has(verbs) ? Wishes.Of(rest.As([.. rest.Words.Select(w => verbs.Contains(w) ? "set" : w)])).Wish
                : Wish.Question;
            var deed = new Understood.Calls(
                [new("call_home_service", new() { ["entity"] = thing.Name, ["service"] = service })],
                Topic.Home,
                wish is Wish.Request
            )
            {
                Deed = Deed.Change,
            };
            if (wish is not Wish.Question)
            {
                return deed;
            }

            if (Household.Supposes(said))
            {
                return new Understood.Would(deed);
            }
        }

        if (
            !rest.Has("on", "off", "open", "closed", "state", "status", "temperature", "warm", "cold", "hot", "running")
            && !said.Begins("how is", "what is", "what does")
        )
        {
            return null;
        }

        return new Understood.Calls(
            [
                thing.Domain is "climate"
                    ? new Wanted("get_thermostat_status", [])
                    : new Wanted("get_entity_state", new() { ["entity"] = thing.Name }),
            ],
            Topic.Home,
            true
        );
    }

    private static string? Service(string domain, Said said) =>
        domain switch
        {
            "climate" or "sensor" or "binary_sensor" or "person" => null,
            "scene" => said.Has("on", "activate", "start", "begin", "run") ? "turn_on" : null,
            "cover" => said.Has("open", "raise") ? "open_cover"
            : said.Has("close", "shut", "lower") ? "close_cover"
            : null,
            _ => said.Has("on") ? "turn_on"
            : said.Has("off") ? "turn_off"
            : null,
        };
}
