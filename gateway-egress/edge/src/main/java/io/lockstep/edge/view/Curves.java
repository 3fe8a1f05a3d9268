package io.lockstep.edge.view;

import io.lockstep.edge.store.HistoryStore;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An amount over time in each asset: in detail for three days, and coarsely for the cell's whole life. */
public final class Curves {
    public record Curve(Bars recent, LifetimeCurve lifetime) {}

    private static final String LIFETIME = "lifetime-";

    private final String prefix;
    private final Map<String, Curve> byAsset = new ConcurrentHashMap<>();

    /** @param prefix of its tables in the store */
    Curves(String prefix) {
        this.prefix = prefix;
    }

    private Curve of(String asset) {
        return byAsset.computeIfAbsent(asset, _ -> new Curve(new Bars(), new LifetimeCurve()));
    }

    void onValue(String asset, long timeNs, long units) {
        final Curve curve = of(asset);
        curve.recent.onValue(timeNs, units);
        curve.lifetime.onValue(timeNs, units);
    }

    public @Nullable Curve find(String asset) {
        return byAsset.get(asset);
    }

    void save(HistoryStore store) {
        byAsset.forEach((asset, curve) -> {
            curve.recent.save(store.table(prefix + asset, long[][].class));
            store.write(LIFETIME + prefix + asset, curve.lifetime.stored());
        });
    }

    /** @param missing supplies an asset's lifetime curve if an earlier release has written the store */
    void restore(HistoryStore store, Function<String, LifetimeCurve> missing) {
        for (final String asset : store.tables(prefix)) {
            final Bars recent = of(asset).recent;
            recent.restore(store.table(prefix + asset, long[][].class));
            byAsset.put(
                    asset,
                    new Curve(
                            recent,
                            store.find(LIFETIME + prefix + asset, LifetimeCurve.Stored.class)
                                    .map(LifetimeCurve::new)
                                    .orElseGet(() -> missing.apply(asset))));
        }
    }
}
